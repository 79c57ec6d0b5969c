package experiment

import (
	"bytes"
	"encoding/json"
	"os"
	"path/filepath"
	"reflect"
	"testing"

	"github.com/santhosh-tekuri/jsonschema/v6"

	"github.com/kelvin-ebm/kelvin/internal/testing/testutil"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testlength"
)

// changed calls do for every key of n that is not in seen: with the key replaced by each of the values, and without it.
func changed(n *node, path string, values []*node, seen map[string]bool, do func(what string)) {
	for i, e := range n.pairs {
		here, old := join(path, e.key), e.value
		if !seen[here] {
			seen[here] = true
			for _, v := range values {
				e.value = v
				do(here + ": " + v.what())
			}
			e.value = old
			pairs := n.pairs
			n.pairs = append(append([]*entry{}, pairs[:i]...), pairs[i+1:]...)
			do("no " + here)
			n.pairs = pairs
		}
		changed(old, here, values, seen, do)
	}
}

// TestSchemaAndDecoderTakeTheSameFiles changes every key of the examples. The schema accepts valid experiments, and refuses what the
// decoder cannot read; only Validate checks whether keys fit together.
func TestSchemaAndDecoderTakeTheSameFiles(t *testing.T) {
	testlength.Slow(t)
	schema := compiledSchema(t)
	values := []*node{{kind: nullNode}, {kind: mapNode}, {kind: listNode}, {kind: quotedNode, text: "1"}, {kind: quotedNode, text: "true"},
		{kind: listNode, items: []*node{{kind: plainNode, text: "3"}}}, {kind: listNode, items: []*node{{kind: plainNode, text: "x"}}}}
	for _, text := range []string{"0", "-1", "0.5", "True", "Yes", "word", "2s", "Adam", "MLP", "EXACT_OT", "Cosine", "Go"} {
		values = append(values, &node{kind: plainNode, text: text})
	}
	seen, valid := map[string]bool{}, 0
	for _, name := range testutil.Examples(t) {
		raw, err := os.ReadFile(filepath.Join(testutil.Root(), "examples", name+".yaml"))
		if err != nil {
			t.Fatal(err)
		}
		root := (&reading{}).read(raw)
		changed(root, "", values, seen, func(what string) {
			bySchema := schema.Validate(inJSON(t, root))
			d := &decoder{origins: map[string]Origin{}, excused: map[string]bool{}}
			d.structValue(root, reflect.ValueOf(&Config{}).Elem(), "")
			switch _, faults := build(root, "f.yaml", nil, Reader{Decide: decide}); {
			case len(faults) == 0 && bySchema != nil:
				t.Errorf("%s, %s: valid, and the schema says %v", name, what, bySchema)
			case len(d.faults) > 0 && bySchema == nil:
				t.Errorf("%s, %s: the schema takes it, and the decoder says %s", name, what, d.faults[0].Text)
			case len(faults) == 0:
				valid++
			}
		})
	}
	if valid < 100 {
		t.Errorf("%d valid experiments, want a hundred to compare", valid)
	}
}

// inJSON returns a tree as a JSON schema sees it.
func inJSON(t *testing.T, n *node) any {
	t.Helper()
	d := &decoder{origins: map[string]Origin{}, excused: map[string]bool{}}
	raw, err := json.Marshal(d.plain(n, nil, "", Origin{}))
	if err != nil {
		t.Fatal(err)
	}
	v, err := jsonschema.UnmarshalJSON(bytes.NewReader(raw))
	if err != nil {
		t.Fatal(err)
	}
	return v
}
