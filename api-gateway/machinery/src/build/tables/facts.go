package main

import (
	"slices"
	"strings"
)

// Words are the facts of one field.
type words []string

func (w *words) add(holds bool, word string) {
	if holds {
		*w = append(*w, word)
	}
}

// tagFacts returns the words of json-facts.txt that follow from the type and the struct tag.
func tagFacts(f field) words {
	var w words
	w.add(f.isInline(), "inline")
	w.add(!f.isInline() && f.jsonName() != f.name, "json="+f.jsonName())
	w.add(f.pointsToScalar(), "pointer")
	w.add(f.shape() == scalar && f.isAlwaysWritten(), "always")
	w.add(f.shape() == structure && f.jsonOption("omitzero"), "omitzero")
	w.add(f.hasPatchStrategy("merge"), strings.TrimSuffix("merge="+f.tag.Get("patchMergeKey"), "="))
	w.add(f.hasPatchStrategy("retainKeys"), "retainKeys")
	return w
}

// markerFacts returns the other words of json-facts.txt. isKey: lists tell elements apart by the field.
func markerFacts(f field, isKey bool) words {
	var w words
	w.add(f.markers.value("listType") == "map", "keys="+f.markers.value("listMapKey"))
	w.add(f.markers.value("listType") == "set", "set")
	w.add(f.granularity() == "atomic", "atomic")
	fallback := strings.Trim(f.declaredDefault(), `"`)
	w.add(isKey && fallback != "", "default="+fallback)
	w.add(f.isRequired(), "required")
	return w
}

// openAPIFacts returns the words of openapi-facts.txt.
func openAPIFacts(m message, f field) words {
	var w words
	absent := f.declaredDefault()
	if absent == "" && f.zero() == "{}" && !f.isInline() && f.name != "metadata" {
		absent = "{}"
	}
	w.add(absent != "", "absent="+absent)
	w.add(f.enum() != nil, "enum="+strings.ReplaceAll(strings.Join(f.enum(), ","), " ", "~"))
	w.add(f.isList() && !isItems(m, f) && !f.markers.has("listType"), "unmarked")
	w.add(f.granularity() == "granular", "granular")
	w.add(f.hasPatchStrategy("replace"), "replace")
	w.add(!f.isList() && f.markers.value("listType") == "atomic" && f.shape() == collection, "atomic")
	return w
}

func isItems(m message, f field) bool { return strings.HasSuffix(m.name, "List") && f.name == "items" }

// A use is what other messages say about a structure.
type use struct {
	nested bool     // it occurs elsewhere than among the items of a list
	keys   []string // the fields by which lists tell it apart
}

func usesOf(messages map[string]message) map[*declaration]use {
	all := map[*declaration]use{}
	for _, m := range messages {
		for _, f := range m.fields {
			known := all[f.element()]
			all[f.element()] = use{known.nested || !isItems(m, f), append(known.keys, f.markers["listMapKey"]...)}
		}
	}
	return all
}

// addFacts fills json-facts.txt and openapi-facts.txt.
func addFacts(messages map[string]message, json, openAPI table) {
	uses := usesOf(messages)
	for name, m := range messages {
		use := uses[m.declaration]
		for _, f := range m.fields {
			json.add(name, f.name, tagFacts(f))
			json.add(name, f.name, markerFacts(f, slices.Contains(use.keys, f.jsonName())))
			openAPI.add(name, f.name, openAPIFacts(m, f))
		}
		var whole words
		whole.add(m.markers.value("structType") == "atomic", "atomic")
		whole.add(use.nested && m.isObject(), "object")
		json.add(name, "*", whole)
	}
}

// moveNested moves to the served messages those of other versions that they contain.
func moveNested(served, stored map[string]message) {
	found := map[string]bool{}
	for _, m := range served {
		collect(m, stored, found)
	}
	for name := range found {
		if m, ok := stored[name]; ok {
			served[name] = m
			delete(stored, name)
		}
	}
}

// addStoredFacts adds the JSON form of messages that are stored but not served. Their markers
// concern requests only.
func addStoredFacts(messages map[string]message, json table) {
	for name, m := range messages {
		for _, f := range m.fields {
			json.add(name, f.name, tagFacts(f))
		}
	}
	uses := usesOf(messages)
	for name, m := range messages {
		if uses[m.declaration].nested && m.isObject() {
			json.add(name, "*", words{"object"})
		}
	}
}

// addZeros fills zero-values.txt, for resources, reviews and all structures in them.
func addZeros(messages map[string]message, zeros table) {
	found := map[string]bool{}
	for _, m := range messages {
		if m.isResource() || m.isReview() {
			collect(m, messages, found)
		}
	}
	for name := range found {
		m := messages[name]
		zeros.add(m.pkg.protobufName(), m.name, zerosOf(m, messages))
	}
}

// collect leaves out the schemas in definitions, which the gateway keeps as they were sent.
func collect(m message, messages map[string]message, found map[string]bool) {
	if found[m.fullName()] || m.name == "JSONSchemaProps" {
		return
	}
	found[m.fullName()] = true
	for _, f := range m.fields {
		if element := f.element(); element != nil {
			if inner, ok := messages[element.fullName()]; ok {
				collect(inner, messages, found)
			}
		}
	}
}

func zerosOf(m message, messages map[string]message) words {
	var w words
	for _, f := range m.fields {
		if f.isInline() {
			w = append(w, zerosOf(messages[f.element().fullName()], messages)...)
		} else {
			w.add(f.isAlwaysWritten(), f.jsonName()+"="+f.zero())
		}
	}
	return w
}

// addExceptions holds the facts that do not follow from the sources.
func addExceptions(json, openAPI table) {
	const core, meta = "k8s.io.api.core.v1.", "k8s.io.apimachinery.pkg.apis.meta.v1."
	// An empty list must be kept, because it resets the managers.
	json.add(meta+"ObjectMeta", "managedFields", words{"pointer"})
	// Only the gateway writes these two, and it sets their apiVersion and kind itself.
	json.remove(meta+"APIGroup", "*")
	json.remove(meta+"Status", "*")
	// A document may reach these two through another message only. Nested DeleteOptions and Status
	// are in all documents as kinds of their own.
	openAPI.add(core+"PersistentVolumeClaim", "*", words{"kind"})
	openAPI.add(meta+"APIGroup", "*", words{"kind"})
}
