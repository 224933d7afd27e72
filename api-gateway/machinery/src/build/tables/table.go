package main

import (
	"log"
	"maps"
	"slices"
	"strings"
)

// A table holds words by block and by the first word of their line.
type table map[string]map[string]words

func (t table) add(block, line string, facts words) {
	if len(facts) > 0 {
		t.set(block, line, append(t[block][line], facts...))
	}
}

func (t table) set(block, line string, facts words) {
	if t[block] == nil {
		t[block] = map[string]words{}
	}
	t[block][line] = facts
}

func (t table) remove(block, line string) {
	if t[block][line] == nil {
		log.Fatalf("%s has no line %s to remove", block, line)
	}
	delete(t[block], line)
}

// String sorts blocks and lines, so that the tables of two versions can be compared.
func (t table) String() string {
	var text strings.Builder
	for _, block := range slices.Sorted(maps.Keys(t)) {
		if len(t[block]) > 0 {
			text.WriteString(block + "\n")
		}
		for _, line := range slices.Sorted(maps.Keys(t[block])) {
			text.WriteString("  " + strings.Join(append(words{line}, t[block][line]...), " ") + "\n")
		}
	}
	return text.String()
}

const jsonLegend = `# What the protobuf descriptors of the Kubernetes API do not say about its JSON form. One message per block:
# its full name, then indented one field per line with its facts.
#   inline      the fields of this message stand in JSON among those of its owner
#   json=NAME   the field has another name in JSON
#   pointer     a scalar or list whose zero value means something and is kept
#   always      a scalar that JSON shows also when it is zero
#   required    an object is not valid without the field
#   omitzero    a structure that JSON leaves out when it is empty
#   merge[=KEY] a strategic merge patch merges the elements, told apart by KEY (or by value)
#   retainKeys  a strategic merge patch may name the keys to keep
#   keys=KEYS   server-side apply takes the list apart by these fields of its elements
#   set         server-side apply takes the list apart by its values; unmarked lists have one owner
#   atomic      the structure or map has one owner as a whole; for a whole message on the field *
#   object      a whole object, which says its apiVersion and kind inside of another one too; on the field *
#   default=X   stands for the key field where an element leaves it out
`

const openAPILegend = `# Facts that only the OpenAPI documents need. The table has the form of json-facts.txt, and these words in addition:
#   enum=VALUES   the values that the field, or each of its elements, may have; the first may be empty, and ~ is a space
#   absent=JSON   what an absent field stands for; null for nothing. Unless said, that is the zero of a scalar which
#                 JSON always shows, and {} for metadata
#   kind          a kind of v1 that also occurs inside of other messages; on the field *
#   unmarked      a list for which Kubernetes publishes no list type
#   granular      a map for which Kubernetes publishes that each key has its own owners, which is the default
#   replace       a field for which Kubernetes publishes that a strategic merge patch replaces it
`

const zerosLegend = `# The fields that kube-apiserver writes in JSON even if nobody has set them: those that are not omitempty in Go, and structures
# and times that are no pointers. One block per protobuf package, then one line per message with FIELD=VALUE.
`
