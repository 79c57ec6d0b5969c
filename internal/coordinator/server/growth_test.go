//go:build unix

package server

import (
	"bytes"
	"compress/gzip"
	"context"
	"crypto/rand"
	"encoding/binary"
	"errors"
	"fmt"
	"os"
	"runtime"
	"syscall"
	"testing"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/kelvin-ebm/kelvin/internal/coordinator/consensus"
	"github.com/kelvin-ebm/kelvin/internal/coordinator/ledger"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testlength"
	"github.com/kelvin-ebm/kelvin/internal/training"
	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
)

// The data of a year: ended experiments, and the records of a long training.
const (
	yearOfExperiments = 500
	yearOfRecords     = 100_000
)

// fillYear creates the data of a coordinator that has run for a year. Each of its cuts has a file of so many bytes.
func fillYear(t *testing.T, dir string, size int) {
	t.Helper()
	node, err := consensus.Open(t.Context(), consensus.Config{Name: "a", DataDir: dir, Heartbeat: 50 * time.Millisecond, SegmentSize: 1 << 20})
	if err != nil {
		t.Fatal(err)
	}
	defer func() {
		if err := node.Close(); err != nil {
			t.Error(err)
		}
	}()
	lead, err := node.Leadership(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	outline, err := training.ReadOutline([]byte(tinyExperiment), "")
	if err != nil {
		t.Fatal(err)
	}
	apply := func(id ledger.ID, cmds ...ledger.Command) error {
		for _, cmd := range cmds {
			out, err := node.Apply(lead, id, cmd)
			if err = errors.Join(err, out.Err); err != nil {
				return fmt.Errorf("%T: %w", cmd, err)
			}
		}
		return nil
	}
	for level := uint32(0); level < 6; { // until the feature level has risen
		changed := node.Changed()
		_, _, _ = node.View(lead, consensus.Stale, func(st *ledger.State) { level = st.Feature() })
		if level < 6 {
			<-changed
		}
	}
	blob, err := node.PutBlob(lead, []byte("part of a checkpoint"))
	if err != nil {
		t.Fatal(err)
	}
	content := make([]byte, size)
	rand.Read(content)
	var group errgroup.Group
	group.SetLimit(64)
	for n := range yearOfExperiments {
		group.Go(func() error {
			id := ledger.ID{1, byte(n), byte(n >> 8)}
			cmds := []ledger.Command{
				ledger.ExpCreate{Name: fmt.Sprintf("e%d", n), Owner: "ada", Spec: outline.YAML, Steps: 2e5, Shards: 3, Min: 1, CutEvery: time.Second},
				ledger.ExpPhase{Phase: ledger.Running}, ledger.Register{Replica: "r", Incarnation: 1},
				ledger.GenerationOpen{Number: 1, Holders: []string{"r", "r", "r"}, From: ledger.Start},
			}
			for step := range uint64(ledger.KeptCuts) {
				cut := ledger.CutCommit{Generation: 1, Step: step + 1, Manifest: blob, Conservation: ledger.Conservation{Ladders: 1, Rungs: 3, Labels: 3}}
				if size > 0 {
					own := bytes.Clone(content)
					binary.LittleEndian.PutUint64(own, uint64(n)<<8|step)
					digest, err := node.PutBlob(lead, own)
					if err != nil {
						return err
					}
					cut.Parts = append(cut.Parts, ledger.Part{Name: "buffer", Digest: digest, Bytes: uint64(size)})
				}
				for part := range 12 {
					cut.Parts = append(cut.Parts, ledger.Part{Name: fmt.Sprintf("part%02d", part), Digest: blob, Bytes: 20})
				}
				cmds = append(cmds, cut)
			}
			if err := apply(id, cmds...); err != nil {
				return err
			}
			if n == 0 {
				put, err := yearOfMetrics(node)
				if err != nil {
					return err
				}
				if err := apply(id, put); err != nil {
					return err
				}
			}
			return apply(id, ledger.ExpPhase{Phase: ledger.Completed, Message: "all steps are made"})
		})
	}
	if err := group.Wait(); err != nil {
		t.Fatal(err)
	}
}

// yearOfMetrics stores records of 400 bytes, in segments of the size that a history has.
func yearOfMetrics(node *consensus.Node) (put ledger.HistoryPut, err error) {
	const each = 10_000
	columns := make([][]byte, each) // the same in every segment: only the last one is read
	for i := range columns {
		for column := range 16 {
			columns[i] = fmt.Appendf(columns[i], `,"column_%02d":%.7f`, column, float64((i*(column+7919))%1_000_003)/1_000_003)
		}
	}
	for first := 0; first < yearOfRecords; first += each {
		var text bytes.Buffer
		z, err := gzip.NewWriterLevel(&text, gzip.BestSpeed)
		if err != nil {
			return put, err
		}
		for i, rest := range columns {
			fmt.Fprintf(z, `{"step":%d,"seconds":%d.25%s}`+"\n", first+i, first+i, rest)
		}
		if err := z.Close(); err != nil {
			return put, err
		}
		digest, err := node.PutBlob(context.Background(), text.Bytes())
		if err != nil {
			return put, err
		}
		put.Segments = append(put.Segments, ledger.Segment{First: uint64(first), Last: uint64(first + each - 1), Digest: digest, Bytes: uint64(text.Len())})
	}
	put.Generation, put.Totals = 1, []byte("{}")
	return put, nil
}

// computed returns the processor time of this process, since others may keep the machine busy.
func computed(t *testing.T) time.Duration {
	t.Helper()
	var u syscall.Rusage
	if err := syscall.Getrusage(syscall.RUSAGE_SELF, &u); err != nil {
		t.Fatal(err)
	}
	return time.Duration(u.Utime.Nano() + u.Stime.Nano())
}

// After a year, a coordinator starts, lists its experiments and shows the end of a long log, each within a second.
func TestAYearOfExperiments(t *testing.T) {
	testlength.Slow(t)
	dir := t.TempDir()
	fillYear(t, dir, 0)
	isQuick(t, dir)
}

// The same with 10 GB of checkpoints.
func TestAYearOfLargeExperiments(t *testing.T) {
	if os.Getenv("KELVIN_TEST_LONG") != "1" {
		t.Skip("writes 10 GB, want KELVIN_TEST_LONG=1")
	}
	const all = 10_000_000_000
	dir := t.TempDir()
	fillYear(t, dir, all/yearOfExperiments/ledger.KeptCuts)
	isQuick(t, dir)
}

// quick is the most processor time that an answer may take.
var quick = time.Second

// isQuick opens a coordinator with the data of a year, and asks what people ask.
func isQuick(t *testing.T, dir string) {
	t.Helper()
	within := func(what string, do func()) {
		t.Helper()
		before, begun := computed(t), time.Now()
		do()
		took := computed(t) - before
		t.Logf("%s: %d ms computed, %d ms by the clock", what, took.Milliseconds(), time.Since(begun).Milliseconds())
		if took > quick {
			t.Errorf("%s takes %v, want less than %v", what, took, quick)
		}
	}
	var client *api.Client
	stop := func() {}
	defer func() { stop() }()
	within("start", func() {
		var at Reached
		at, stop = serving(t, dir)
		client = firstClient(t, at, dir)
	})
	defer client.Close()
	within("list", func() {
		list, err := client.Experiments(t.Context())
		if err != nil || len(list.Items) != yearOfExperiments {
			t.Errorf("%d experiments, %v", len(list.Items), err)
		}
	})
	within("one experiment", func() {
		if _, err := client.Experiment(t.Context(), "e7"); err != nil {
			t.Error(err)
		}
	})
	within("the last 5 records", func() {
		last, err := client.LastMetrics(t.Context(), "e0", -1, 5)
		if err != nil || len(last) != 5 || last[4].Step != yearOfRecords-1 {
			t.Errorf("%d records, %v", len(last), err)
		}
	})
}

// A training takes a cut every ten seconds for a day, while people look at it: the memory of its coordinator does not grow.
// The files of old cuts are kept for ten minutes. This test is quicker than a day, so it ends with all of them, and their names take memory.
func TestMemoryIsFlatOverADay(t *testing.T) {
	if os.Getenv("KELVIN_TEST_LONG") != "1" {
		t.Skip("takes minutes, want KELVIN_TEST_LONG=1")
	}
	const (
		cuts        = 24 * 360
		namesOfACut = 512 // bytes, at most
	)
	c := start(t, nil)
	client := c.admin(t)
	_, id := submit(t, client, "day")
	c.atWork(t, id)
	var quarter uint64
	for step := uint64(1); step <= cuts; step++ {
		c.cut(t, id, 1, step)
		if step%6 == 0 { // once a minute
			if _, err := client.Experiment(t.Context(), "day"); err != nil {
				t.Fatal(err)
			}
			if _, err := client.Events(t.Context(), "day"); err != nil {
				t.Fatal(err)
			}
		}
		if step%(cuts/8) != 0 {
			continue
		}
		c.log.mu.Lock()
		c.log.text = bytes.Buffer{} // of the test alone
		c.log.mu.Unlock()
		runtime.GC()
		var m runtime.MemStats
		runtime.ReadMemStats(&m)
		t.Logf("after %d hours: %.1f MB in use, %.1f MB from the system", step*24/cuts, float64(m.HeapAlloc)/1e6, float64(m.Sys)/1e6)
		switch step {
		case cuts / 4:
			quarter = m.HeapAlloc
		case cuts:
			if m.HeapAlloc > quarter+cuts*namesOfACut {
				t.Errorf("%d bytes are in use after a day, and were %d after 6 hours", m.HeapAlloc, quarter)
			}
		}
	}
}
