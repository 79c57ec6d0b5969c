package runlog

import (
	"encoding/binary"
	"errors"
	"fmt"
	"hash/crc32"
	"io"
	"io/fs"
	"math"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"time"

	"google.golang.org/protobuf/encoding/protowire"
)

// Field numbers of TensorFlow's event.proto and summary.proto, which TensorBoard reads.
const (
	eventWallTime    = 1 // double, seconds since 1970
	eventStep        = 2 // int64
	eventFileVersion = 3 // string
	eventSummary     = 5 // Summary
	eventSessionLog  = 7 // SessionLog

	summaryValue = 1 // repeated Summary.Value

	valueTag    = 1 // string
	valueSimple = 2 // float

	sessionStatus = 1 // enum
	sessionStart  = 1 // tells TensorBoard to drop later steps
)

// eventsPrefix is the beginning of the name by which TensorBoard recognises event files.
const eventsPrefix = "events.out.tfevents."

// eventWriter writes records to one TensorBoard event file. Every start of a run writes a new file. TensorBoard reads them in the order of
// their names.
type eventWriter struct {
	file *os.File
	size int64
	now  func() time.Time
	buf  []byte // framed records not written yet
	msg  []byte
	sum  []byte
	val  []byte
}

// createEvents starts a file whose name sorts after those of earlier starts, even if the clock has gone back. The run continues after
// step, which is −1 at its beginning, and a start event tells TensorBoard to drop later ones.
func createEvents(dir string, step int, now func() time.Time) (*eventWriter, error) {
	stamp := now().Unix()
	earlier, err := os.ReadDir(dir)
	if err != nil {
		return nil, err
	}
	for _, e := range earlier {
		number, is := strings.CutPrefix(e.Name(), eventsPrefix)
		number, _, _ = strings.Cut(number, ".")
		if n, err := strconv.ParseInt(number, 10, 64); is && err == nil {
			stamp = max(stamp, n+1)
		}
	}
	var f *os.File
	for {
		f, err = os.OpenFile(filepath.Join(dir, fmt.Sprintf("%s%010d.kelvin", eventsPrefix, stamp)), os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o666)
		if err == nil {
			break
		}
		if !errors.Is(err, fs.ErrExist) {
			return nil, err
		}
		stamp++
	}
	w := &eventWriter{file: f, now: now}
	w.begin(0, false)
	w.msg = protowire.AppendTag(w.msg, eventFileVersion, protowire.BytesType)
	w.msg = protowire.AppendString(w.msg, "brain.Event:2")
	w.frame()
	// TensorBoard's Python loader drops nothing at the first start event of a run, and the run's earlier files may have none.
	starts := 1
	if step >= 0 {
		starts = 2
	}
	for range starts {
		w.begin(step+1, true)
		status := protowire.AppendTag(nil, sessionStatus, protowire.VarintType)
		status = protowire.AppendVarint(status, sessionStart)
		w.msg = protowire.AppendTag(w.msg, eventSessionLog, protowire.BytesType)
		w.msg = protowire.AppendBytes(w.msg, status)
		w.frame()
	}
	if err := w.flush(); err != nil {
		f.Close()
		os.Remove(f.Name())
		return nil, err
	}
	return w, nil
}

// write writes one event with all values of a record. A list becomes one curve for each index: swap_accept/0 and so on. Events use float32;
// numbers beyond its range are only in the metrics file.
func (w *eventWriter) write(r Record) error {
	w.sum = w.sum[:0]
	for _, v := range r.Values {
		if v.List == nil {
			w.value(v.Key, v.Number)
		}
		for i, x := range v.List {
			w.value(v.Key+"/"+strconv.Itoa(i), x)
		}
	}
	if len(w.sum) == 0 {
		return nil
	}
	w.begin(r.Step, true)
	w.msg = protowire.AppendTag(w.msg, eventSummary, protowire.BytesType)
	w.msg = protowire.AppendBytes(w.msg, w.sum)
	w.frame()
	return w.flush()
}

func (w *eventWriter) value(tag string, x float64) {
	if math.Abs(x) > math.MaxFloat32 {
		return
	}
	w.val = protowire.AppendTag(w.val[:0], valueTag, protowire.BytesType)
	w.val = protowire.AppendString(w.val, tag)
	w.val = protowire.AppendTag(w.val, valueSimple, protowire.Fixed32Type)
	w.val = protowire.AppendFixed32(w.val, math.Float32bits(float32(x)))
	w.sum = protowire.AppendTag(w.sum, summaryValue, protowire.BytesType)
	w.sum = protowire.AppendBytes(w.sum, w.val)
}

func (w *eventWriter) begin(step int, withStep bool) {
	seconds := float64(w.now().UnixMicro()) / 1e6
	w.msg = protowire.AppendTag(w.msg[:0], eventWallTime, protowire.Fixed64Type)
	w.msg = protowire.AppendFixed64(w.msg, math.Float64bits(seconds))
	if withStep {
		w.msg = protowire.AppendTag(w.msg, eventStep, protowire.VarintType)
		w.msg = protowire.AppendVarint(w.msg, uint64(step))
	}
}

// frame appends the message to the buffer as a TFRecord: length and data, each followed by its masked checksum.
func (w *eventWriter) frame() {
	start := len(w.buf)
	w.buf = binary.LittleEndian.AppendUint64(w.buf, uint64(len(w.msg)))
	w.buf = binary.LittleEndian.AppendUint32(w.buf, maskedCRC(w.buf[start:]))
	w.buf = append(w.buf, w.msg...)
	w.buf = binary.LittleEndian.AppendUint32(w.buf, maskedCRC(w.msg))
}

func (w *eventWriter) flush() error {
	n, err := w.file.Write(w.buf)
	w.buf = w.buf[:0]
	if err != nil {
		if n > 0 { // remove the incomplete record, where a reader would stop
			_, seekErr := w.file.Seek(w.size, io.SeekStart)
			err = errors.Join(err, w.file.Truncate(w.size), seekErr)
		}
		return err
	}
	w.size += int64(n)
	return nil
}

// maskedCRC is the checksum of the TFRecord format: CRC-32C, rotated and shifted because the CRC of data that include their own CRC would
// be weak.
func maskedCRC(data []byte) uint32 {
	crc := crc32.Checksum(data, crc32.MakeTable(crc32.Castagnoli))
	return (crc>>15 | crc<<17) + 0xa282ead8
}

// WriteEvents writes the TensorBoard events of a run from its existing metrics file.
func WriteEvents(dir string) error {
	records, err := ReadMetrics(dir)
	if err != nil {
		return err
	}
	w, err := createEvents(dir, -1, time.Now)
	if err != nil {
		return fmt.Errorf("runlog: %w", err)
	}
	for _, r := range records {
		if err = w.write(r); err != nil {
			break
		}
	}
	if err = errors.Join(err, w.file.Close()); err != nil {
		return fmt.Errorf("runlog: %w", err)
	}
	return nil
}
