package blocks

import (
	"reflect"
	"slices"
	"sync/atomic"
	"time"
	"unsafe"

	"github.com/gomlx/compute/shapes"

	"github.com/kelvin-ebm/kelvin/internal/compute/lanes"
)

// program is a compiled graph. Several goroutines may run it at the same time; each has its own [arena].
type program struct {
	owner          *Backend
	tasks          []task
	inputs         []input
	outputs        []port
	bytes          int // of a frame
	workspaces     int // the pieces of scratch memory in a frame, each for one block at a time
	workspaceBytes int // of each
	threads        int // the largest number that share a fused loop

	externals int  // places
	finalized bool // under the owner's lock
}

type input struct {
	number int
	port
}

// port is an argument or a result.
type port struct {
	ref
	shape    shapes.Shape
	external bool   // its own buffer is the place, so that it is not copied
	over     *input // the argument whose buffer a result may take, if that is donated
}

// blocked is a fused loop: its operations run on one block after another. If blocks add to sums, each partition has a fixed share of the
// blocks and its own sums, so that they do not depend on the number of threads. A thread uses the same workspace for the blocks of all its
// partitions.
//
// If there are fewer blocks than threads, or a few more, several threads work on a block together: its operations are divided into stages.
type blocked struct {
	ops    []instr
	direct *direct // nil if there is none; in a frame it follows the operations
	pieces int     // of each stage, for as many threads; 1 if no threads work together
	runs   [][]int // for each piece of each stage, the ends of the operations that run at once: they cannot be interrupted
	// For each stage, see [stageBarrier].
	emptyPieces []uint64
	spinLimits  []time.Duration
	blocks      int
	partitions  int
	sums        bool
	cleared     []*place // places that are set to zero before the first block, since several operations of a block add to them
	inTurn      []*place // sums to which each partition is added when it is finished, see [emitter.partialSums]
	atEnd       []ref    // parts of sums to which all partitions are added after the last block
	summing     []int    // the operations that add to sums
	work        float64  // nanoseconds
}

// from returns the first block of a partition in a fused loop with sums.
func (b *blocked) from(partition int) int { return partition * b.blocks / b.partitions }

// frame is the memory of one call, with the operations that use it.
type frame struct {
	base       unsafe.Pointer
	workspaces []unsafe.Pointer
	barriers   []stageBarrier // of the partitions, in fused loops where several threads work together
	ops        [][][]lanes.Op // for each task and each memory for a block

	externals []unsafe.Pointer
	operands  []operand
}

// arrange assigns memory to all arrays.
func (p *program) arrange() {
	p.threads = 1
	var all []*place
	seen := map[*place]bool{}
	use := func(r ref, at int) {
		if r.place == nil || r.space != inFrame {
			return
		}
		if !seen[r.place] {
			seen[r.place], r.first = true, at
			all = append(all, r.place)
		}
		r.last = at
	}
	for _, in := range p.inputs {
		use(in.ref, -1)
	}
	for i, t := range p.tasks {
		for _, o := range t.ops {
			for _, r := range o.refs() {
				use(r, i)
			}
		}
		for _, r := range t.uses {
			use(r, i)
		}
		if t.blocks != nil {
			for _, o := range t.blocks.ops {
				for _, r := range o.refs() {
					use(r, i)
				}
			}
		}
	}
	for _, out := range p.outputs {
		use(out.ref, len(p.tasks))
	}
	p.bytes = arrange(all)
	for i, t := range p.tasks {
		if b := sideBySide(t.ops, p.owner.cores); b != nil {
			p.tasks[i], p.workspaces, p.threads = taskOf(b), max(p.workspaces, 1), max(p.threads, p.owner.threadsOf(b))
		}
		if b := t.blocks; b != nil {
			threads := min(p.owner.cores, b.worthy())
			if pieces, _ := b.pieceLimit(threads); pieces == 1 { // stages are made of single operations
				b.ops = withFormulas(b.ops)
			}
			bytes := b.schedule(threads, b.arrange())
			if b.pieces == 1 {
				b.direct = directOf(b.ops)
			}
			p.workspaces, p.workspaceBytes, p.threads = max(p.workspaces, p.owner.memoriesOf(b)), max(p.workspaceBytes, bytes), max(p.threads, p.owner.threadsOf(b))
		}
	}
}

// arrange assigns memory in a workspace to the arrays of a block, and returns how much.
func (b *blocked) arrange() int {
	var all []*place
	seen := map[*place]bool{}
	for i := range b.ops {
		for _, r := range b.ops[i].refs() {
			if r.place == nil || r.space != inWorkspace {
				continue
			}
			if !seen[r.place] {
				seen[r.place], r.first = true, i
				all = append(all, r.place)
			}
			r.last = i
		}
	}
	return arrange(all)
}

func (f *frame) address(r ref, workspace int) unsafe.Pointer {
	if r.place == nil {
		return nil
	}
	switch r.space {
	case fixed:
		return unsafe.Add(r.base, r.off)
	case inWorkspace:
		return unsafe.Add(f.workspaces[workspace], r.at+r.off)
	case external:
		if base := f.externals[r.number]; base != nil {
			return unsafe.Add(base, r.off)
		}
		return nil
	}
	return unsafe.Add(f.base, r.at+r.off)
}

func (f *frame) bytes(r ref) []byte { return view[byte](f, r) }

// size returns the bytes of a frame with its workspaces.
func (p *program) size() int { return p.bytes + p.workspaces*(slack+p.workspaceBytes) }

func (p *program) frame(base unsafe.Pointer) *frame {
	f := &frame{base: base, barriers: make([]stageBarrier, p.workspaces), externals: make([]unsafe.Pointer, p.externals)}
	for s := range f.barriers {
		f.workspaces = append(f.workspaces, unsafe.Add(f.base, p.bytes+slack+s*(slack+p.workspaceBytes)))
		f.barriers[s].wake = make(chan struct{}, 1)
	}
	set := p.owner.kernels
	placed := func(ops []instr, workspace int) []lanes.Op {
		out := make([]lanes.Op, len(ops))
		for i, o := range ops {
			op := o.op
			op.Out, op.A, op.B, op.C = f.address(o.out, workspace), f.address(o.a, workspace), f.address(o.b, workspace), f.address(o.c, workspace)
			op.D, op.E = f.address(o.d, workspace), f.address(o.e, workspace)
			if o.steps != nil {
				op.C = f.placed(o.steps, workspace)
			}
			out[i] = set.Op(o.kernel, op)
			f.relink(operand{&out[i].Out, o.out}, operand{&out[i].A, o.a}, operand{&out[i].B, o.b})
		}
		return out
	}
	for _, t := range p.tasks {
		var all [][]lanes.Op
		if t.blocks == nil {
			all = append(all, placed(t.ops, 0))
		} else {
			ops := t.blocks.ops
			if t.blocks.direct != nil {
				ops = append(slices.Clip(ops), t.blocks.direct.instr)
			}
			for s := range p.owner.memoriesOf(t.blocks) {
				all = append(all, placed(ops, s))
			}
		}
		f.ops = append(f.ops, all)
	}
	return f
}

// run runs all tasks in a frame.
func (p *program) run(f *frame, c *workerPool) error {
	for i, t := range p.tasks {
		switch {
		case t.blocks != nil:
			p.blocks(f, t.blocks, f.ops[i], c)
		case t.do != nil:
			if err := t.do(f); err != nil {
				return err
			}
		default:
			p.owner.kernels.Run(f.ops[i][0], 0)
		}
	}
	return nil
}

// worthy returns for how many threads a fused loop has enough work.
func (b *blocked) worthy() int { return 1 + int(b.work/10000) }

// threadsOf returns how many threads share a fused loop.
func (b *Backend) threadsOf(s *blocked) int {
	if s.pieces > 1 {
		return min(b.cores, s.worthy(), s.partitions*s.pieces)
	}
	return min(b.threads, s.worthy(), s.blocks, s.partitions)
}

// memoriesOf returns how many blocks of a fused loop are in memory at the same time.
func (b *Backend) memoriesOf(s *blocked) int {
	if s.pieces > 1 {
		return s.partitions
	}
	return b.threadsOf(s)
}

// blocks runs a fused loop on all threads, or on fewer if there is too little work for all.
func (p *program) blocks(f *frame, b *blocked, ops [][]lanes.Op, c *workerPool) {
	each := b.separately
	if b.pieces > 1 {
		each = b.inStages
	}
	onAll := func(work func(thread int) bool) {
		if threads := p.owner.threadsOf(b); threads > 1 {
			c.share(threads, work) // Execute has gathered the helpers
		} else {
			work(0)
		}
	}
	onAll(each(f, p.owner.kernels, ops))
	if b.atEnd != nil {
		onAll(b.folding(f, p.owner.kernels))
	}
}

// run runs one of the pieces of all stages for a block.
func (b *blocked) run(set *lanes.Set, ops []lanes.Op, block, piece int) {
	if b.direct != nil && block < b.direct.blocks {
		set.Run(ops[len(b.ops):], block)
		return
	}
	from := 0
	if piece > 0 {
		before := b.runs[piece-1]
		from = before[len(before)-1]
	}
	for _, to := range b.runs[piece] {
		set.Run(ops[from:to], block)
		from = to
	}
}

// separately returns what each thread does if each works on other blocks.
func (b *blocked) separately(f *frame, set *lanes.Set, ops [][]lanes.Op) func(thread int) bool {
	var next atomic.Int64
	some := max(1, b.blocks/(16*b.partitions)) // neighbouring blocks at a time, since each prefetches for the next
	return func(thread int) bool {
		for {
			i := int(next.Add(1)) - 1
			switch {
			case !b.sums && i*some < b.blocks:
				for block := i * some; block < min((i+1)*some, b.blocks); block++ {
					b.run(set, ops[thread], block, 0)
				}
			case b.sums && i < b.partitions:
				b.begin(f, ops[thread], i)
				for block := b.from(i); block < b.from(i+1); block++ {
					b.run(set, ops[thread], block, 0)
				}
				b.fold(f, set, i)
			default:
				return true
			}
		}
	}
}

// bring copies the numbers of an argument into a frame.
func bring(f *frame, r ref, flat any) {
	if truths, ok := flat.([]bool); ok {
		masks := view[int32](f, r)
		for i, t := range truths {
			masks[i] = 0
			if t {
				masks[i] = -1
			}
		}
		return
	}
	copy(f.bytes(r), bytesIn(flat))
}

// take copies numbers from a frame into an array of their type.
func take(f *frame, r ref, flat any) {
	if truths, ok := flat.([]bool); ok {
		for i, m := range view[int32](f, r)[:len(truths)] {
			truths[i] = m != 0
		}
		return
	}
	copy(bytesIn(flat), f.bytes(r))
}

// bytesIn returns the memory of a slice of numbers.
func bytesIn(flat any) []byte {
	v := reflect.ValueOf(flat)
	return unsafe.Slice((*byte)(v.UnsafePointer()), v.Len()*int(v.Type().Elem().Size()))
}
