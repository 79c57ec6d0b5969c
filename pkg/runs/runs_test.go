package runs

import (
	"io"
	"reflect"
	"testing"

	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/losses"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/samplers"
)

// Each option alone reaches the option of the training that has its name.
func TestNoOptionIsLost(t *testing.T) {
	samples := reflect.ValueOf(Options{
		Backend: backend.Options{NoInstall: true}, Progress: io.Discard,
		Network: struct{ models.Network }{}, Loss: struct{ losses.Loss }{}, Kernel: struct{ samplers.Kernel }{},
	})
	for field := range samples.Type().Fields() {
		var o Options
		switch value := reflect.ValueOf(&o).Elem().FieldByIndex(field.Index); value.Kind() {
		case reflect.Bool:
			value.SetBool(true)
		case reflect.String:
			value.SetString("set")
		case reflect.Int, reflect.Float64:
			value.Set(reflect.ValueOf(1).Convert(field.Type))
		case reflect.Pointer:
			value.Set(reflect.New(field.Type.Elem()))
		case reflect.Slice:
			value.Set(reflect.MakeSlice(field.Type, 1, 1))
		case reflect.Func:
			value.Set(reflect.MakeFunc(field.Type, nil))
		default:
			value.Set(samples.FieldByIndex(field.Index))
		}
		if reflect.ValueOf(o.convert()).FieldByName(field.Name).IsZero() {
			t.Errorf("Options.%s does not reach the training", field.Name)
		}
	}
}
