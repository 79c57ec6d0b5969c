package datasets

import (
	"encoding/binary"
	"errors"
	"fmt"
	"math"
	"slices"
	"strings"
)

// PyTorch describes the tensors of a file by a Python pickle, which is a program: it can call any function that its reader has. This reader
// calls none. It knows only the operations that write tensors, and lists and dictionaries of them (pickletools lists all operations), and
// the few names below. An error names anything else that a file contains.

// torchStorage is an entry of the archive with the numbers of one or more tensors.
type torchStorage struct {
	key   string // the entry of the archive
	dtype dtype
	n     int // numbers
}

// torchTensor is a view of a storage.
type torchTensor struct {
	storage        torchStorage
	offset         int // index of the first number in the storage
	shape, strides []int
	negated        bool // the tensor has the numbers of the storage with the other sign, as z.conj().imag
}

// pickled values are int, float64, bool, string, nil, pickleTuple, *pickleList, *pickleDict, pickleName, torchStorage and torchTensor.
type (
	pickleTuple []any
	pickleList  struct{ items []any }
	pickleDict  struct {
		keys   []any
		values []any
	}
	pickleName string // name of a class or a function
	pickleMark struct{}
)

// storageTypes are the types of numbers by the names of PyTorch's storages.
var storageTypes = map[pickleName]dtype{
	"torch.FloatStorage": "<f4", "torch.DoubleStorage": "<f8", "torch.HalfStorage": "<f2", "torch.BFloat16Storage": "<V2",
	"torch.ByteStorage": "|u1", "torch.CharStorage": "|i1", "torch.ShortStorage": "<i2", "torch.IntStorage": "<i4", "torch.LongStorage": "<i8", "torch.BoolStorage": "|b1",
	"torch.storage.UntypedStorage": "|u1", // bytes, whose type the tensor names
}

// untypedTensors are the types of numbers that have no storage of their own.
var untypedTensors = map[pickleName]dtype{"torch.uint16": "<u2", "torch.uint32": "<u4", "torch.uint64": "<u8"}

// torchNames are the other names that a file of tensors uses.
var torchNames = []pickleName{"torch._utils._rebuild_tensor_v3", "torch._utils._rebuild_tensor_v2", "torch._utils._rebuild_tensor", "torch._utils._rebuild_parameter", "collections.OrderedDict"}

// Limits of a pickle.
const (
	maxPickleBytes = 64 << 20 // bytes
	maxMemo        = 4 << 20  // values that later operations refer to
)

// unpickler runs a pickle of tensors.
type unpickler struct {
	text  []byte
	at    int
	stack []any
	memo  map[int]any
}

// unpickle returns the value that a pickle of tensors describes.
func unpickle(text []byte) (out any, err error) {
	u := &unpickler{text: text, memo: map[int]any{}}
	for {
		start := u.at
		op, err := u.bytes(1)
		if err != nil {
			return nil, err
		}
		if op[0] == '.' { // STOP
			return u.pop()
		}
		if err := u.run(op[0]); err != nil {
			if object, ok := errors.AsType[foreignObject](err); ok {
				return nil, object
			}
			return nil, fmt.Errorf("byte %d of its pickle: %w", start, err)
		}
	}
}

var errPickle = errors.New("a damaged pickle")

// foreignObject is an error about an object that this reader refuses on purpose.
type foreignObject string

func (f foreignObject) Error() string { return string(f) }

func (u *unpickler) bytes(n int) ([]byte, error) {
	if n < 0 || n > len(u.text)-u.at {
		return nil, errors.New("a truncated pickle")
	}
	u.at += n
	return u.text[u.at-n : u.at], nil
}

// number reads an unsigned number of size bytes, little-endian.
func (u *unpickler) number(size int) (int, error) {
	raw, err := u.bytes(size)
	if err != nil {
		return 0, err
	}
	var eight [8]byte
	copy(eight[:], raw)
	if n := binary.LittleEndian.Uint64(eight[:]); n <= math.MaxInt64 {
		return int(n), nil
	}
	return 0, errPickle
}

func (u *unpickler) line() (string, error) {
	end := strings.IndexByte(string(u.text[u.at:min(len(u.text), u.at+1024)]), '\n')
	if end < 0 {
		return "", errPickle
	}
	line, err := u.bytes(end + 1)
	return string(line[:max(0, len(line)-1)]), err
}

func (u *unpickler) push(v any) { u.stack = append(u.stack, v) }

func (u *unpickler) pop() (any, error) {
	if len(u.stack) == 0 {
		return nil, errPickle
	}
	v := u.stack[len(u.stack)-1]
	u.stack = u.stack[:len(u.stack)-1]
	return v, nil
}

// several pops the latest n values; with -1, all above the latest mark.
func (u *unpickler) several(n int) ([]any, error) {
	from := len(u.stack) - n
	if n < 0 {
		for from = len(u.stack) - 1; from >= 0 && u.stack[from] != (pickleMark{}); from-- {
		}
		if from < 0 {
			return nil, errPickle
		}
		out := append([]any{}, u.stack[from+1:]...)
		u.stack = u.stack[:from]
		return out, nil
	}
	if from < 0 {
		return nil, errPickle
	}
	out := append([]any{}, u.stack[from:]...)
	u.stack = u.stack[:from]
	return out, nil
}

// top returns the latest value without removing it.
func (u *unpickler) top() any {
	if len(u.stack) == 0 {
		return nil
	}
	return u.stack[len(u.stack)-1]
}

func (u *unpickler) keep(i int) error {
	if len(u.stack) == 0 || len(u.memo) >= maxMemo {
		return errPickle
	}
	u.memo[i] = u.top()
	return nil
}

func (u *unpickler) recall(i int) error {
	v, ok := u.memo[i]
	if !ok {
		return errPickle
	}
	u.push(v)
	return nil
}

// sized has the operations that are followed by a number, with its size in bytes.
var sized = map[byte]int{
	'\x80': 1, '\x95': 8, // PROTO, FRAME
	'K': 1, 'M': 2, 'J': 4, '\x8a': 1, // BININT1, BININT2, BININT, LONG1
	'X': 4, '\x8c': 1, '\x8d': 8, 'U': 1, 'T': 4, // BINUNICODE, SHORT_BINUNICODE, BINUNICODE8, SHORT_BINSTRING, BINSTRING
	'q': 1, 'r': 4, 'h': 1, 'j': 4, // BINPUT, LONG_BINPUT, BINGET, LONG_BINGET
}

func (u *unpickler) run(op byte) error {
	n := 0
	if size, ok := sized[op]; ok {
		var err error
		if n, err = u.number(size); err != nil {
			return err
		}
	}
	switch op {
	case '\x80', '\x95':
	case 'K', 'M':
		u.push(n)
	case 'J':
		u.push(int(int32(n)))
	case '\x8a':
		raw, err := u.bytes(n)
		if err != nil || n > 8 {
			return errors.Join(err, errPickle)
		}
		var eight [8]byte
		copy(eight[:], raw)
		if n > 0 && raw[n-1] >= 0x80 {
			for i := n; i < 8; i++ {
				eight[i] = 0xff
			}
		}
		u.push(int(binary.LittleEndian.Uint64(eight[:])))
	case 'X', '\x8c', '\x8d', 'U', 'T':
		raw, err := u.bytes(n)
		if err != nil {
			return err
		}
		u.push(string(raw))
	case 'q', 'r':
		return u.keep(n)
	case '\x94': // MEMOIZE
		return u.keep(len(u.memo))
	case 'h', 'j':
		return u.recall(n)
	case 'G': // BINFLOAT
		raw, err := u.bytes(8)
		if err != nil {
			return err
		}
		u.push(math.Float64frombits(binary.BigEndian.Uint64(raw)))
	case 'N':
		u.push(nil)
	case '\x88', '\x89':
		u.push(op == '\x88')
	case '(':
		u.push(pickleMark{})
	case '0':
		_, err := u.pop()
		return err
	case ')', 't', '\x85', '\x86', '\x87': // tuples: empty, above the mark, of 1 to 3
		size, ok := map[byte]int{')': 0, 't': -1, '\x85': 1, '\x86': 2, '\x87': 3}[op]
		items, err := u.several(size)
		if err != nil || !ok {
			return errors.Join(err, errPickle)
		}
		u.push(pickleTuple(items))
	case ']':
		u.push(&pickleList{})
	case '}':
		u.push(&pickleDict{})
	case 'a', 'e', 's', 'u':
		return u.fill(op)
	case 'c':
		module, err := u.line()
		if err != nil {
			return err
		}
		name, err := u.line()
		if err != nil {
			return err
		}
		return u.name(module, name)
	case '\x93': // STACK_GLOBAL
		names, err := u.several(2)
		if err != nil {
			return err
		}
		module, ok := names[0].(string)
		name, ok2 := names[1].(string)
		if !ok || !ok2 {
			return errPickle
		}
		return u.name(module, name)
	case 'Q': // BINPERSID
		return u.storage()
	case 'R':
		return u.call()
	case 'b': // BUILD: attributes that PyTorch adds to an ordered dictionary
		_, err := u.pop()
		if _, ok := u.top().(*pickleDict); !ok || err != nil {
			return errors.Join(err, foreignObject("holds an object with its own state, want only tensors"))
		}
	default:
		return fmt.Errorf("operation 0x%02x, which tensors have no use for: save only tensors", op)
	}
	return nil
}

// fill adds values to a list or a dictionary.
func (u *unpickler) fill(op byte) error {
	n := map[byte]int{'a': 1, 'e': -1, 's': 2, 'u': -1}[op]
	items, err := u.several(n)
	if err != nil {
		return err
	}
	switch into := u.top().(type) {
	case *pickleList:
		if op == 'a' || op == 'e' {
			into.items = append(into.items, items...)
			return nil
		}
	case *pickleDict:
		if (op == 's' || op == 'u') && len(items)%2 == 0 {
			for i := 0; i < len(items); i += 2 {
				into.keys, into.values = append(into.keys, items[i]), append(into.values, items[i+1])
			}
			return nil
		}
	}
	return errPickle
}

// name pushes a class or a function if this reader knows it.
func (u *unpickler) name(module, name string) error {
	full := pickleName(module + "." + name)
	if storageTypes[full] != "" || untypedTensors[full] != "" || slices.Contains(torchNames, full) {
		u.push(full)
		return nil
	}
	way := "save only tensors, or a dictionary of them"
	switch {
	case strings.HasPrefix(module, "numpy"):
		way = "use torch.from_numpy, or numpy.save"
	case module == "torch" && strings.HasPrefix(strings.ToLower(name), "complex"):
		return foreignObject("holds complex numbers: save torch.view_as_real(x)")
	case module == "torch" && strings.HasPrefix(name, "float"):
		return foreignObject(fmt.Sprintf("holds numbers of the unsupported type %.100s: save x.float()", full))
	case name == "_rebuild_sparse_tensor":
		return foreignObject("holds a sparse tensor: save x.to_dense()")
	}
	return foreignObject(fmt.Sprintf("holds a %.100s, which is not run: %s", full, way))
}

// storage reads what PyTorch writes for the numbers of a tensor: ("storage", type, key, device, how many).
func (u *unpickler) storage() error {
	v, err := u.pop()
	if err != nil {
		return err
	}
	parts, ok := v.(pickleTuple)
	if !ok || len(parts) != 5 || parts[0] != "storage" {
		return errPickle
	}
	class, _ := parts[1].(pickleName)
	key, ok := parts[2].(string)
	n, ok2 := parts[4].(int)
	if !ok || !ok2 || n < 0 || storageTypes[class] == "" {
		return errPickle
	}
	u.push(torchStorage{key, storageTypes[class], n})
	return nil
}

// call makes a tensor, or an empty dictionary.
func (u *unpickler) call() error {
	both, err := u.several(2)
	if err != nil {
		return err
	}
	function, _ := both[0].(pickleName)
	args, ok := both[1].(pickleTuple)
	switch {
	case !ok:
		return errPickle
	case function == "collections.OrderedDict":
		u.push(&pickleDict{})
		return nil
	case function == "torch._utils._rebuild_parameter" && len(args) > 0:
		if t, ok := args[0].(torchTensor); ok {
			u.push(t)
			return nil
		}
	case strings.HasPrefix(string(function), "torch._utils._rebuild_tensor") && len(args) >= 4:
		storage, ok := args[0].(torchStorage)
		offset, ok2 := args[1].(int)
		shape, ok3 := wholes(args[2])
		strides, ok4 := wholes(args[3])
		if ok && ok2 && ok3 && ok4 && offset >= 0 && len(shape) == len(strides) && len(shape) <= 32 {
			t := torchTensor{storage: storage, offset: offset, shape: shape, strides: strides}
			err := t.describe(function, args[min(6, len(args)):]) // after requires_grad and the hooks
			u.push(t)
			return err
		}
	}
	return errPickle
}

// describe applies the last arguments of the function that makes a tensor: the type of its numbers in version 3, then optional flags.
func (t *torchTensor) describe(function pickleName, args []any) error {
	if function == "torch._utils._rebuild_tensor_v3" {
		if len(args) == 0 {
			return errPickle
		}
		name, _ := args[0].(pickleName)
		size, _, err := untypedTensors[name].numbers()
		if err != nil || t.storage.dtype != "|u1" {
			return errPickle
		}
		t.storage.dtype, t.storage.n, args = untypedTensors[name], t.storage.n/size, args[1:]
	}
	if len(args) == 0 || args[0] == nil {
		return nil
	}
	flags, ok := args[0].(*pickleDict)
	if !ok {
		return errPickle
	}
	for i, key := range flags.keys {
		switch name, _ := key.(string); {
		case flags.values[i] == false:
		case name == "neg" && !t.storage.dtype.whole():
			t.negated = true
		default:
			return foreignObject(fmt.Sprintf("holds a tensor with the unsupported flag %.40q: save x.clone()", name))
		}
	}
	return nil
}

// wholes returns the numbers of a tuple, which must be whole and at least 0.
func wholes(v any) (out []int, ok bool) {
	items, ok := v.(pickleTuple)
	if !ok {
		return nil, false
	}
	out = make([]int, len(items))
	for i, item := range items {
		if out[i], ok = item.(int); !ok || out[i] < 0 {
			return nil, false
		}
	}
	return out, true
}
