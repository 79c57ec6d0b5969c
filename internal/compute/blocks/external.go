package blocks

import (
	"unsafe"

	"github.com/gomlx/compute/dtypes"

	"github.com/kelvin-ebm/kelvin/internal/compute/lanes"
)

// minExternalBytes is the size in bytes from which an argument or a result is worth using where it is. A training step would otherwise copy the
// parameters and the optimizer's state into its frame and out of it, which takes longer than updating them.
const minExternalBytes = 8 << 10

// chooseExternal moves arguments and results out of the frame, if only kernels use them that need no alignment and stay within the array. Go
// functions may use them too, since their views have bounds.
func (p *program) chooseExternal() {
	needsFrame := map[*place]bool{}
	note := func(ops []instr) {
		for _, o := range ops {
			switch o.kernel {
			case lanes.Load, lanes.Pack, lanes.Spread:
				o.a = ref{}
			case lanes.Product:
				o.b = ref{}
			case lanes.Store:
				o.out = ref{}
			}
			for _, r := range o.refs() {
				needsFrame[r.place] = true
			}
		}
	}
	for _, t := range p.tasks {
		if note(t.ops); t.blocks != nil {
			note(t.blocks.ops)
		}
	}
	end := 0
	choose := func(r ref, t dtypes.DType, bytes int) bool {
		if r.space != inFrame || needsFrame[r.place] || r.place.bytes != bytes || bytes < minExternalBytes || t == dtypes.Bool {
			return false
		}
		r.space, r.number, r.at = external, p.externals, end // at only keeps their spans apart
		p.externals, end = p.externals+1, end+bytes
		return true
	}
	for i, in := range p.inputs {
		p.inputs[i].external = choose(in.ref, in.shape.DType, bytesOf(in.shape))
		needsFrame[in.place] = true // a result that is an argument is copied
	}
	for i, out := range p.outputs {
		p.outputs[i].external = choose(out.ref, out.shape.DType, bytesOf(out.shape))
	}
}

// operand is a field of an operation that points into an external place.
type operand struct {
	field *unsafe.Pointer
	ref
}

// relink notes for [frame.link] those of some operands that are external.
func (f *frame) relink(operands ...operand) {
	for _, o := range operands {
		if o.place != nil && o.space == external {
			f.operands = append(f.operands, o)
		}
	}
}

// bind sets the memory of an external place for the next run.
func (f *frame) bind(r ref, flat any) {
	f.externals[r.number] = unsafe.Pointer(unsafe.SliceData(bytesIn(flat)))
}

// link points the operations to the external places.
func (f *frame) link() {
	for _, o := range f.operands {
		*o.field = f.address(o.ref, 0)
	}
}
