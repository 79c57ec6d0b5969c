package imported

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"reflect"
	"strings"
	"testing"

	"google.golang.org/protobuf/encoding/protowire"
)

// apart moves the numbers of a model's tensors into a second file, as torch.onnx.export does by default.
func apart(t *testing.T, whole []byte, location string) (model, numbers []byte) {
	t.Helper()
	tensor := &message{change: func(b []byte) ([]byte, error) {
		var out []byte
		err := fields(b, func(number protowire.Number, n uint64, content []byte) error {
			switch {
			case number == 9:
				for _, e := range [][2]string{{"location", location}, {"offset", fmt.Sprint(len(numbers))}, {"length", fmt.Sprint(len(content))}} {
					out = append(out, field(13, append(field(1, []byte(e[0])), field(2, []byte(e[1]))...))...)
				}
				out = protowire.AppendVarint(protowire.AppendTag(out, 14, protowire.VarintType), 1)
				numbers = append(numbers, content...)
			case content != nil:
				out = append(out, field(number, content)...)
			default:
				out = protowire.AppendVarint(protowire.AppendTag(out, number, protowire.VarintType), n)
			}
			return nil
		})
		return out, err
	}}
	var out bytes.Buffer
	if err := strip(&out, whole, &message{in: map[protowire.Number]*message{7: {in: map[protowire.Number]*message{5: tensor}}}}); err != nil || len(numbers) == 0 {
		t.Fatalf("%d bytes of numbers: %v", len(numbers), err)
	}
	return out.Bytes(), numbers
}

func TestNumbersInAnotherFile(t *testing.T) {
	whole := content(t, "python/MLP.onnx")
	model, numbers := apart(t, whole, "energy.onnx.data")
	if _, err := ReadONNX(model); err == nil || !strings.Contains(err.Error(), "its numbers are in another file") {
		t.Errorf("without the other file: %v", err)
	}
	again, err := Whole(model, func(path string) ([]byte, error) {
		if path != "energy.onnx.data" {
			t.Errorf("reads %q", path)
		}
		return numbers, nil
	})
	if err != nil {
		t.Fatal(err)
	}
	got, err := ReadONNX(again)
	if err != nil {
		t.Fatal(err)
	}
	want, err := ReadONNX(whole)
	if err != nil {
		t.Fatal(err)
	}
	for i, p := range want.Params() {
		if q := got.Params()[i]; q.Name != p.Name || !reflect.DeepEqual(q.Shape, p.Shape) || !reflect.DeepEqual(q.First(), p.First()) {
			t.Errorf("%s %v is another parameter than %s %v", q.Name, q.Shape, p.Name, p.Shape)
		}
	}
	if same, err := Whole(whole, nil); err != nil || !bytes.Equal(same, whole) {
		t.Errorf("a file with all of its numbers is another afterwards: %v", err)
	}
}

func TestFaultsOfNumbersInAnotherFile(t *testing.T) {
	whole := content(t, "python/MLP.onnx")
	for _, tc := range []struct {
		name, location string
		cut            int
		err            error
		want           string
	}{
		{"it is missing", "energy.onnx.data", 0, os.ErrNotExist, "put both files in one folder"},
		{"it is of another export", "energy.onnx.data", 4, nil, "use the two files of one export"},
		{"it is in a folder above", "../energy.onnx.data", 0, nil, "want a file in the folder of the model"},
		{"it has a path from the root", "/energy.onnx.data", 0, nil, "want a file in the folder of the model"},
	} {
		t.Run(tc.name, func(t *testing.T) {
			model, numbers := apart(t, whole, tc.location)
			_, err := Whole(model, func(string) ([]byte, error) { return numbers[:len(numbers)-tc.cut], tc.err })
			if err == nil || !strings.Contains(err.Error(), tc.want) || !strings.Contains(err.Error(), "tensor \"net.") || strings.Contains(err.Error(), "\n") || tc.err != nil && !errors.Is(err, tc.err) {
				t.Errorf("error %v, want one line with %q", err, tc.want)
			}
		})
	}
}
