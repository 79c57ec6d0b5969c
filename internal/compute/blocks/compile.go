package blocks

import (
	"slices"
	"unsafe"

	"github.com/gomlx/compute"
	"github.com/gomlx/compute/dtypes"
	"github.com/gomlx/compute/shapes"

	"github.com/kelvin-ebm/kelvin/internal/compute/lanes"
	"github.com/kelvin-ebm/kelvin/internal/compute/stats"
)

// task is a part of a program: operations on whole arrays, a fused loop that runs by blocks of rows, or a Go function.
type task struct {
	ops    []instr
	blocks *blocked
	do     func(f *frame) error
	uses   []ref // used by do
}

// compiler turns a plan into tasks.
type compiler struct {
	owner *Backend
	plan  *plan
	where map[*node]ref // whole arrays
	read  map[*node]int // how often each node is read, including as an output
	tasks []task

	panels map[panelKey]ref // weights that are packed already
}

// width returns the size of a number in a program's memory in bytes. Truth values are masks of four bytes.
func width(t dtypes.DType) int {
	if t == dtypes.Bool {
		return 4
	}
	return t.Size()
}

func bytesOf(s shapes.Shape) int { return s.Size() * width(s.DType) }

func (c *compiler) temporary(bytes int) ref { return ref{&place{bytes: bytes}, 0} }

// result returns the place for the whole array of an operation.
func (c *compiler) result(n *node) ref {
	r := c.temporary(bytesOf(n.shape))
	c.where[n] = r
	return r
}

// whole returns the place of an array that an earlier operation computes.
func (c *compiler) whole(n *node) ref { return c.where[n] }

// now adds an operation on whole arrays.
func (c *compiler) now(i instr) {
	if last := len(c.tasks) - 1; last >= 0 && c.tasks[last].ops != nil {
		c.tasks[last].ops = append(c.tasks[last].ops, i)
		return
	}
	c.tasks = append(c.tasks, task{ops: []instr{i}})
}

// then adds a Go function that uses some places.
func (c *compiler) then(do func(f *frame) error, uses ...ref) {
	c.tasks = append(c.tasks, task{do: do, uses: uses})
}

// zeros returns a place with n zeros, which are never changed.
func (c *compiler) zeros(n int) ref { return kept(make([]float32, n)) }

// rearranged moves numbers of 4 bytes: entry i of out is number from[i].
func (c *compiler) rearranged(out, in ref, from []int32) { c.moveBytes(out, in, from, 4, ref{}) }

// moveBytes moves numbers of 4 or 8 bytes; where from is negative, the result is fill.
func (c *compiler) moveBytes(out, in ref, from []int32, bytes int, fill ref) {
	uses := []ref{out, in}
	if fill.place != nil {
		uses = append(uses, fill)
	}
	// Long runs of adjacent numbers are copied at once.
	type piece struct{ to, from, n int }
	var pieces []piece
	for i, at := range from {
		if last := len(pieces) - 1; last >= 0 && at >= 0 && int(at) == pieces[last].from+pieces[last].n {
			pieces[last].n++
		} else if pieces = append(pieces, piece{i, int(at), 1}); len(pieces)*4 > len(from) {
			break // They are too short.
		}
	}
	if len(pieces)*4 <= len(from) && !slices.Contains(from, -1) {
		c.then(func(f *frame) error {
			to, source := f.bytes(out), f.bytes(in)
			for _, p := range pieces {
				copy(to[p.to*bytes:][:p.n*bytes], source[p.from*bytes:])
			}
			return nil
		}, uses...)
		return
	}
	if bytes == 4 {
		c.then(func(f *frame) error { move[uint32](f, out, in, from, fill); return nil }, uses...)
		return
	}
	c.then(func(f *frame) error { move[uint64](f, out, in, from, fill); return nil }, uses...)
}

func move[T uint32 | uint64](f *frame, out, in ref, from []int32, fill ref) {
	to, source := view[T](f, out), view[T](f, in)
	var rest T
	if fill.place != nil {
		rest = view[T](f, fill)[0]
	}
	for i, at := range from {
		if at < 0 {
			to[i] = rest
		} else {
			to[i] = source[at]
		}
	}
}

// compile turns a graph into a program. It returns an error if it cannot run the graph.
func (b *Backend) compile(nodes, outputs []*node) (*program, error) {
	all, out := simplified(nodes, outputs)
	c := &compiler{owner: b, plan: planned(all), where: map[*node]ref{}, read: map[*node]int{}, panels: map[panelKey]ref{}}
	b.weigh(c.plan)
	for _, n := range all {
		for _, in := range n.in {
			c.read[in]++
		}
	}
	for _, n := range out {
		c.read[n]++
	}
	p := &program{owner: b}
	for _, s := range c.plan.steps() {
		if s.family.rows > 0 {
			if !c.withoutTranspose(s) {
				c.fusedLoop(s)
			}
			continue
		}
		if s.foreign {
			if err := c.foreign(s.nodes); err != nil {
				return nil, err
			}
			continue
		}
		for _, n := range s.nodes {
			c.single(n)
			if n.op == compute.OpTypeParameter {
				p.inputs = append(p.inputs, input{number: n.attributes.(int), port: port{ref: c.where[n], shape: n.shape}})
			}
		}
	}
	for _, n := range out {
		p.outputs = append(p.outputs, port{ref: c.where[n], shape: n.shape})
	}
	p.tasks = c.tasks
	p.chooseExternal()
	p.arrange()
	p.chooseOverwritten()
	return p, nil
}

// fusedLoop adds a task that runs the operations of a fused loop by blocks of rows.
func (c *compiler) fusedLoop(s fusedLoop) {
	e := &emitter{compiler: c, family: s.family, values: map[*node]value{}, uses: map[*node]int{}, inside: map[*node]bool{}, spread: map[*node]ref{},
		curves: map[curveKey][2]value{}, angles: map[curveKey]bool{}, transposes: map[transposeKey]ref{}, fused: map[*node]bool{}, near: map[*node]bool{}}
	sums, widest, total := false, 1, 0.0
	for _, n := range s.nodes {
		e.inside[n] = true
		if n.op == compute.OpTypeSin || n.op == compute.OpTypeCos {
			e.angles[curveKey{n.in[0], kernelOf[n.op]}] = true
		}
	}
	e.convolutions(s.nodes)
	for _, n := range s.nodes {
		sums = sums || c.plan.sums[n.id]
		total += work(n)
		for _, in := range n.in {
			e.uses[in]++
		}
		if !c.plan.sums[n.id] && !e.near[n] {
			dims, _ := e.rowDims(n)
			widest = max(widest, size(dims))
		}
	}
	e.vectors = vectorsOf(s.family.rows, widest, total)
	blocks := (s.family.rows + e.vectors*lanes.Lanes - 1) / (e.vectors * lanes.Lanes)
	task := &blocked{blocks: blocks, sums: sums, partitions: c.owner.threads, work: total}
	if sums {
		room := widest * e.vectors * vector * 8 // approximate bytes of a workspace
		task.partitions = min(blocks, max(2, min(16, blocks/4)), max(1, (128<<20)/room))
	}
	if len(e.near) == 0 && widest*e.vectors*vector <= 128<<10 { // else arrays leave the caches, and neighbouring pixels share weights already
		e.vectors *= task.join(e.joinedVectors(s.nodes)/e.vectors, c.owner.threads)
	}
	if !sums {
		task.partitions = min(task.partitions, task.blocks)
	}
	task.work *= float64(task.blocks*e.vectors*lanes.Lanes) / float64(s.family.rows) // the last block has all its rows
	e.partitions = task.partitions
	e.fuse(s.nodes)
	for _, n := range s.nodes {
		if e.fused[n] {
			continue
		}
		e.write(n)
		if !c.plan.sums[n.id] && c.read[n] > e.uses[n] {
			v := e.own(e.values[n])
			dims, row := e.rowDims(n)
			e.add(instr{kernel: lanes.Store, out: c.result(n), a: v.ref, op: e.transfer(n, dims, row)})
		}
	}
	task.ops, task.cleared = withoutMoves(withEpilogues(e.block)), e.cleared
	task.folds(e.folded, c.owner.threads == 1)
	c.tasks = append(c.tasks, taskOf(task))
	for _, f := range e.after {
		f()
	}
}

// tokenVectors is the number of vectors up to which blocks with a sum over tokens are joined, on every processor.
const tokenVectors = 2

// joinedVectors returns the number of vectors up to which the blocks of a fused loop are joined. It is the fastest one for the instruction
// set, unless it affects the result: a product that sums over rows and tokens adds token by token within a block, see [emitter.sum].
func (e *emitter) joinedVectors(nodes []*node) int {
	for _, n := range nodes {
		if n.op != compute.OpTypeDotGeneral || !e.plan.sums[n.id] {
			continue
		}
		dims, _ := e.rowDims(n.in[0])
		if size(stats.Pick(dims, n.attributes.(productAttributes).summed[0])) > 1 {
			return tokenVectors
		}
	}
	return e.owner.kernels.Vectors
}

// join makes one block of up to maxBlocks neighbouring ones, and returns how many it joined. Large blocks have faster products, and read
// and write sums over rows less often. Results keep their bits: with sums, each partition still gets the same rows. Without them, there are at
// least two blocks for each thread.
func (b *blocked) join(maxBlocks, threads int) int {
	joined := 1
	for ; 2*joined <= maxBlocks; joined *= 2 {
		if b.sums && !evenShares(b.blocks, b.partitions) || !b.sums && b.blocks < 4*threads {
			break
		}
		b.blocks = (b.blocks + 1) / 2
	}
	return joined
}

// evenShares reports whether each partition has an even number of blocks, see blocked.from.
func evenShares(blocks, partitions int) bool {
	for i := range partitions + 1 {
		if i*blocks/partitions%2 != 0 {
			return false
		}
	}
	return true
}

func taskOf(b *blocked) task { return task{blocks: b} }

// vectorsOf returns the number of vectors of rows in a block. It is small enough that the widest array fits into the first-level cache and
// that there are blocks for several threads, and large enough that it is worth starting a thread. It only depends on the shapes, since the
// bits of sums over rows depend on the blocks.
func vectorsOf(rows, widest int, work float64) int {
	all := (rows + lanes.Lanes - 1) / lanes.Lanes
	const maxVectors = 32 // arrays of few numbers are many, and all of them should fit
	n := min(max(1, 8192/(widest*vector)), all, maxVectors)
	for n > 1 && (all+n-1)/n < 8 && work*float64(n)/float64(all) > 20000 {
		n = (n + 1) / 2
	}
	return n
}

// view returns the memory from a point to the end of its place.
func view[T any](f *frame, r ref) []T {
	n := (r.place.bytes - r.off) / int(unsafe.Sizeof(*new(T)))
	return unsafe.Slice((*T)(f.address(r, 0)), n)
}
