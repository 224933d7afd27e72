// Tables writes json-facts.txt, openapi-facts.txt, zero-values.txt, messages.txt and
// feature-gates.txt from the Go sources of Kubernetes. It downloads their modules and parses them,
// but compiles none. In the root of the source tree:
//
//	go run -C api-gateway/machinery/src/build/tables . SERVED PREVIOUS
//
// SERVED is the version of Kubernetes that the gateway serves, such as 1.37.2. PREVIOUS is a version
// of the release before it, whose feature gates stay known.
package main

import (
	"encoding/json"
	"fmt"
	"log"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

const (
	command = "go run -C api-gateway/machinery/src/build/tables ."
	output  = "../../main/resources/io/leme/machinery"
)

var modules = []string{
	"k8s.io/api", "k8s.io/apimachinery", "k8s.io/apiextensions-apiserver", "k8s.io/kube-aggregator",
}

func main() {
	log.SetFlags(0)
	versions := os.Args[1:]
	if !regexp.MustCompile(`^1\.\d+\.\d\S* 1\.\d+\.\d\S*$`).MatchString(strings.Join(versions, " ")) {
		log.Fatalf("usage: %s SERVED PREVIOUS, with versions of Kubernetes such as 1.37.2", command)
	}
	facts, openAPI, zeros, wire := table{}, table{}, table{}, table{}
	api := &source{download(modules, versions[0]), map[string]*goPackage{}}
	stable, prerelease := api.apiPackages()
	served, stored := api.messages(stable), api.messages(prerelease)
	moveNested(served, stored)
	addFacts(served, facts, openAPI)
	addExceptions(facts, openAPI)
	addZeros(served, zeros)
	addStoredFacts(stored, facts)
	api.addWireFormats(slices.Concat(basicPackages, stable, prerelease), wire)
	allGates := gateTable(gates(download(gateModules, versions[0])), gates(download(gateModules, versions[1])))

	head := fmt.Sprintf("# Generated from the sources of Kubernetes; do not edit. In the root of the source tree:\n"+
		"#   %s %s\n", command, strings.Join(versions, " "))
	write("codec/schema/json-facts.txt", head+jsonLegend+facts.String())
	write("codec/schema/openapi-facts.txt", head+openAPILegend+openAPI.String())
	write("codec/schema/zero-values.txt", head+zerosLegend+zeros.String())
	write("codec/schema/messages.txt", head+wireLegend+wire.String())
	write("meta/release/feature-gates.txt", head+gatesLegend+allGates)
}

// download puts modules into Go's cache, and returns their folders. The libraries of Kubernetes
// 1.x.y have the version 0.x.y.
func download(modules []string, version string) map[string]string {
	folders := map[string]string{}
	for _, module := range modules {
		tag := "v0" + version[1:]
		if module == "k8s.io/kubernetes" {
			tag = "v" + version
		}
		get := exec.Command("go", "mod", "download", "-json", module+"@"+tag)
		get.Dir = os.TempDir() // outside of this module, whose go.sum would be changed
		get.Stderr = os.Stderr
		text, err := get.Output()
		var answer struct{ Dir, Error string }
		if json.Unmarshal(text, &answer) != nil || err != nil {
			log.Fatalf("cannot download %s (%v): %s", module, err, answer.Error)
		}
		folders[module] = answer.Dir
	}
	return folders
}

func write(name, content string) {
	if err := os.WriteFile(filepath.Join(output, name), []byte(content), 0o644); err != nil {
		log.Fatal(err)
	}
}

func must[T any](value T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return value
}
