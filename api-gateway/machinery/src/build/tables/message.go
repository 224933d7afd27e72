package main

import (
	"go/ast"
	"os"
	"path/filepath"
	"reflect"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// A message is a structure that has a protobuf message, and whose JSON follows from its fields.
type message struct {
	*declaration
	fields []field
}

var (
	stableVersion = regexp.MustCompile(`^v\d+$`)
	protoMessage  = regexp.MustCompile(`(?ms)^message (\w+) \{$(.*?)^\}`)
	protoField    = regexp.MustCompile(`(?m)^  \w.* (\w+) = (\d+);$`)
)

// The groups whose objects are only sent, never stored.
var unstoredGroups = []string{"admission", "apidiscovery", "authentication", "authorization", "imagepolicy"}

// apiPackages returns the stable API versions, and the alpha and beta versions that can be stored.
func (s *source) apiPackages() (stable, prerelease []string) {
	const extensions = "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	const aggregator = "k8s.io/kube-aggregator/pkg/apis/apiregistration/v1"
	stable = []string{extensions, "k8s.io/apimachinery/pkg/apis/meta/v1", aggregator}
	prerelease = []string{extensions + "beta1", aggregator + "beta1"}
	for _, proto := range must(filepath.Glob(filepath.Join(s.folders["k8s.io/api"], "*/*/generated.proto"))) {
		folder, version := filepath.Split(filepath.Dir(proto))
		group := filepath.Base(folder)
		if path := "k8s.io/api/" + group + "/" + version; stableVersion.MatchString(version) {
			stable = append(stable, path)
		} else if !slices.Contains(unstoredGroups, group) {
			prerelease = append(prerelease, path)
		}
	}
	return stable, prerelease
}

// messages returns those of some packages, by their full names.
func (s *source) messages(paths []string) map[string]message {
	all := map[string]message{}
	for _, each := range paths {
		s.load(each).addMessages(all)
	}
	return all
}

func (p *goPackage) proto() string {
	return string(must(os.ReadFile(filepath.Join(p.folder, "generated.proto"))))
}

// addMessages takes the names of fields from generated.proto, because those in the struct tags are
// not always the ones in use.
func (p *goPackage) addMessages(all map[string]message) {
	for _, match := range protoMessage.FindAllStringSubmatch(p.proto(), -1) {
		declared := p.types[match[1]]
		if structure, ok := declared.expr.(*ast.StructType); ok && !p.custom[declared.name] {
			all[declared.fullName()] = message{declared, declared.fieldsOf(structure, match[2])}
		}
	}
}

func (d *declaration) fieldsOf(structure *ast.StructType, proto string) []field {
	names := map[string]string{}
	for _, match := range protoField.FindAllStringSubmatch(proto, -1) {
		names[match[2]] = match[1]
	}
	var fields []field
	for _, each := range structure.Fields.List {
		if each.Tag == nil {
			continue
		}
		tag := reflect.StructTag(must(strconv.Unquote(each.Tag.Value)))
		if wire := strings.Split(tag.Get("protobuf"), ","); len(wire) > 1 && names[wire[1]] != "" {
			fields = append(fields, field{d.scope, names[wire[1]], each.Type, tag, markersOf(each.Doc)})
		}
	}
	return fields
}

func (p *goPackage) protobufName() string {
	return strings.NewReplacer("/", ".", "-", "_").Replace(p.path)
}

func (d *declaration) fullName() string { return d.pkg.protobufName() + "." + d.name }

func (m message) hasField(name string) bool {
	return slices.ContainsFunc(m.fields, func(f field) bool { return f.name == name })
}

// isObject reports whether the structure has the fields apiVersion and kind of a whole object.
func (m message) isObject() bool {
	return slices.ContainsFunc(m.expr.(*ast.StructType).Fields.List, func(each *ast.Field) bool {
		_, name := m.resolve(each.Type)
		return each.Names == nil && name == "TypeMeta"
	})
}

// isResource reports whether objects of the kind are kept: they have metadata, and can be listed.
// Scale has no list, but is written like a resource.
func (m message) isResource() bool {
	return m.isObject() && m.hasField("metadata") && (m.pkg.types[m.name+"List"] != nil || m.name == "Scale")
}

// isReview reports whether objects of the kind are posted and answered, but not kept.
func (m message) isReview() bool {
	return m.isObject() && (strings.HasSuffix(m.name, "Review") && m.hasField("metadata") || m.name == "TokenRequest")
}
