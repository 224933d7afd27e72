package main

import (
	"log"
	"regexp"
	"strings"
)

// The packages with the envelope of objects, and with messages that are scalars in JSON.
var basicPackages = []string{
	"k8s.io/apimachinery/pkg/api/resource", "k8s.io/apimachinery/pkg/runtime", "k8s.io/apimachinery/pkg/util/intstr",
}

var wireField = regexp.MustCompile(`(?m)^  (?:optional (\S+)|repeated (\S+)|map<string, (\S+)>) (\w+) = (\d+);$`)

// addWireFormats fills messages.txt.
func (s *source) addWireFormats(paths []string, wire table) {
	for _, path := range paths {
		pkg := s.load(path)
		for _, message := range protoMessage.FindAllStringSubmatch(pkg.proto(), -1) {
			fields := words{}
			for _, f := range wireField.FindAllStringSubmatch(message[2], -1) {
				fields = append(fields, f[4]+":"+f[5]+":"+wireType(f[1], f[2], f[3]))
			}
			if len(fields) != len(protoField.FindAllString(message[2], -1)) {
				log.Fatalf("%s: %s has a field of an unknown form", path, message[1])
			}
			wire.set(pkg.protobufName(), message[1], fields)
		}
	}
}

// wireType takes three types, of which one is not empty.
func wireType(single, element, mapValue string) string {
	name := strings.TrimPrefix(single+element+mapValue, ".")
	name = strings.Replace(name, "k8s.io.apimachinery.pkg.apis.meta.v1.", "meta.", 1)
	switch {
	case element != "":
		return name + "[]"
	case mapValue != "":
		return name + "{}"
	}
	return name
}

const wireLegend = `# The protobuf messages of the Kubernetes API: all stable versions, and the alpha and beta versions in which objects can be
# stored. One block per package, then one line per message with NAME:NUMBER:TYPE for each field. TYPE[] is a list, TYPE{} a
# map from strings, and meta. stands for the package of ObjectMeta.
`
