package main

import (
	"io/fs"
	"log"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

// The files in which the gates of kube-apiserver are registered, by module.
var gateFiles = [][2]string{
	{"k8s.io/controller-manager", "pkg/features/kube_features.go"},
	{"k8s.io/kubernetes", "pkg/features/kube_features.go"},
	{"k8s.io/component-base", "logs/api/v1/kube_features.go"},
	{"k8s.io/component-base", "metrics/features/kube_features.go"},
	{"k8s.io/client-go", "features/known_features.go"},
}

// The modules that declare the constants for these gates, or read them in kube-apiserver.
var gateModules = []string{
	"k8s.io/kubernetes", "k8s.io/apiserver", "k8s.io/apiextensions-apiserver", "k8s.io/kube-aggregator",
	"k8s.io/component-base", "k8s.io/client-go", "k8s.io/controller-manager", "k8s.io/pod-security-admission",
}

// The folders of k8s.io/kubernetes whose code does not decide on requests to kube-apiserver.
var otherComponents = regexp.MustCompile(`^(cmd/(kube-controller-manager|kube-proxy|kube-scheduler|kubeadm|kubelet|kubemark|` +
	`cloud-controller-manager)|pkg/(controller|credentialprovider|features|kubelet|kubemark|probe|proxy|scheduler|volume|` +
	`windows)|test|hack)/`)

var (
	gateConstant = regexp.MustCompile(`(?m)^\s*(?:const )?(\w+)(?: (?:featuregate\.)?Feature)? += (?:featuregate\.Feature\()?"(\w+)"`)
	gateHistory  = regexp.MustCompile(`(?ms)^\t+(?:\w+\.)?(\w+): \{$(.*?)^\t+\},`)
	gateStep     = regexp.MustCompile(`\{Version: version.MustParse\("(1\.\d+)[.\d]*"\),(.*)\}`)
	gateStage    = regexp.MustCompile(`PreRelease: (?:featuregate\.)?(\w+)`)
	gateNeeds    = regexp.MustCompile(`(?m)^\t(?:\w+\.)?(\w+): \{([\w.,\s]+)\},`)
	gateUse      = regexp.MustCompile(`eatures?\.(\w+)`)
	lastName     = regexp.MustCompile(`(\w+)\s*(?:,|$)`)
)

// gates returns the words of feature-gates.txt by the name of the gate.
func gates(folders map[string]string) map[string]words {
	names, read := scanGates(folders)
	spelling := func(constant string) string {
		if names[constant] == "" {
			log.Fatalf("the constant of the gate %s is not declared", constant)
		}
		return names[constant]
	}
	all := map[string]words{}
	for _, file := range gateFiles {
		text := string(must(os.ReadFile(filepath.Join(folders[file[0]], file[1]))))
		// These two name their own gates without a package, so the scan misses their uses.
		isLibrary := file[0] == "k8s.io/component-base" || file[0] == "k8s.io/client-go"
		histories, needs, _ := strings.Cut(text, "var defaultKubernetesFeatureGateDependencies")
		for _, gate := range gateHistory.FindAllStringSubmatch(histories, -1) {
			if facts := history(gate[2]); facts != nil {
				facts.add(!read[gate[1]] && !isLibrary, "unread")
				all[spelling(gate[1])] = facts
			}
		}
		for _, gate := range gateNeeds.FindAllStringSubmatch(needs, -1) {
			for _, needed := range lastName.FindAllStringSubmatch(gate[2], -1) {
				all[spelling(gate[1])] = append(all[spelling(gate[1])], "needs="+spelling(needed[1]))
			}
		}
	}
	return all
}

func history(steps string) words {
	var all words
	for _, step := range gateStep.FindAllStringSubmatch(steps, -1) {
		facts := words{step[1] + "=" + strings.ToLower(gateStage.FindStringSubmatch(step[2])[1])}
		facts.add(strings.Contains(step[2], " Default: true"), "on")
		facts.add(strings.Contains(step[2], "LockToDefault: true"), "locked")
		facts.add(strings.Contains(step[2], "MinCompatibilityVersion"), "compatible")
		all = append(all, strings.Join(facts, ","))
	}
	return all
}

// scanGates returns the names of gates by their constants, and the constants that the code of
// kube-apiserver mentions.
func scanGates(folders map[string]string) (names map[string]string, read map[string]bool) {
	names, read = map[string]string{}, map[string]bool{}
	for _, module := range gateModules {
		files := os.DirFS(folders[module])
		err := fs.WalkDir(files, ".", func(path string, _ fs.DirEntry, err error) error {
			if err != nil || !strings.HasSuffix(path, ".go") || strings.HasSuffix(path, "_test.go") {
				return err
			}
			elsewhere := module == "k8s.io/controller-manager" ||
				module == "k8s.io/kubernetes" && otherComponents.MatchString(path)
			if strings.HasSuffix(path, "_features.go") {
				for _, match := range gateConstant.FindAllStringSubmatch(string(must(fs.ReadFile(files, path))), -1) {
					names[match[1]] = match[2]
				}
			} else if !elsewhere && !strings.Contains(path, "generated") {
				for _, match := range gateUse.FindAllSubmatch(must(fs.ReadFile(files, path)), -1) {
					read[string(match[1])] = true
				}
			}
			return nil
		})
		if err != nil {
			log.Fatal(err)
		}
	}
	return names, read
}

// gateTable adds the gates that only the previous release has.
func gateTable(current, previous map[string]words) string {
	for name, facts := range previous {
		if current[name] == nil {
			history := slices.DeleteFunc(facts, func(word string) bool { return strings.HasPrefix(word, "needs=") })
			current[name] = append(history, "removed")
		}
	}
	var text strings.Builder
	for _, name := range slices.Sorted(maps.Keys(current)) {
		text.WriteString(name + " " + strings.Join(current[name], " ") + "\n")
	}
	return text.String()
}

const gatesLegend = `# The feature gates of kube-apiserver. One line per gate: its name, then its facts.
#   RELEASE=STAGE  from that release on; followed by ",on" if it is on by default, ",locked" if it can't be changed, and
#                  ",compatible" if this holds only when --min-compatibility-version has reached the release too
#   needs=GATE     it may be on only if that gate is
#   unread         only other components read it, such as the kubelet, the scheduler or controllers
#   removed        only the previous release has it
`
