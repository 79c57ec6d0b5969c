//go:build unix

package dashboard_test

import (
	"bufio"
	"encoding/json"
	"fmt"
	"io"
	"net"
	"os"
	"os/exec"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/evaluate/dashboard"
)

// readersOf is the variable with the address whose page a process of this test's program reads, and does nothing else.
const readersOf = "KELVIN_TEST_READERS_OF"

const manyWatchers = 200

// readers watches a run manyWatchers times, until the server ends. It says when all have begun.
func readers(address string) {
	var begun, over sync.WaitGroup
	for range manyWatchers {
		begun.Add(1)
		over.Go(func() {
			conn, err := net.Dial("tcp", address)
			if err != nil {
				panic(err)
			}
			fmt.Fprintf(conn, "GET %s?run=a HTTP/1.1\r\nHost: localhost\r\n\r\n", dashboard.StreamPath)
			in := bufio.NewReader(conn)
			if _, err := in.ReadString('\n'); err != nil {
				panic(err)
			}
			begun.Done()
			_, _ = io.Copy(io.Discard, in)
		})
	}
	begun.Wait()
	fmt.Println("begun")
	over.Wait()
}

// worked is the time that the processors have spent on this process.
func worked(t testing.TB) time.Duration {
	t.Helper()
	var u syscall.Rusage
	if err := syscall.Getrusage(syscall.RUSAGE_SELF, &u); err != nil {
		t.Fatal(err)
	}
	return time.Duration(u.Utime.Nano() + u.Stime.Nano())
}

// TestManyWatchersCostLittle measures what 200 people who watch a training take of a processor from it: 1 to 2 %. It fails from 10 % on,
// which no busy machine makes of that, and encoding again for each of them would. The 200 are a process of their own.
func TestManyWatchersCostLittle(t *testing.T) {
	live := begun("moons")
	_, server := serve(t, live, nil)

	// What a training tells that makes 100 steps per second: more than two records a second, and a picture.
	line, err := json.Marshal(map[string]any{"loss": 0.123456789012, "energy_data": 2.123456789012, "energy_model": 2.123456789012, "grad_norm": 0.5123456789,
		"swap_accept": make([]float64, 5), "explorer_accept": make([]float64, 6), "beta": make([]float64, 6), "step_size": make([]float64, 6)})
	if err != nil {
		t.Fatal(err)
	}
	picture := dashboard.Picture{Landscape: &dashboard.Landscape{Columns: 96, Rows: 96, Energy: make([]byte, 96*96)}, Samples: &dashboard.Sample{Dim: 2, Rows: make([]float32, 256)}}
	for i := range picture.Samples.Rows {
		picture.Samples.Rows[i] = 1 / float32(i+3)
	}
	step := 0
	train := func(d time.Duration) (share float64) {
		before, start := worked(t), time.Now()
		tick := time.NewTicker(10 * time.Millisecond)
		defer tick.Stop()
		for time.Since(start) < d {
			<-tick.C
			step++
			live.Walkers(step, []int32{0, 1, 2, 3, 4, 5}, []float64{0, 0.01, 0.04, 0.17, 0.48, 1})
			live.Change(func(s *dashboard.State) { s.Step = step })
			if step%40 == 0 {
				live.Record(fmt.Appendf(nil, `{"step":%d,"seconds":1,%s`, step, line[1:]))
			}
			if live.PictureDue() {
				picture.Step = step
				live.Picture(picture, time.Millisecond)
			}
		}
		return (worked(t) - before).Seconds() / time.Since(start).Seconds()
	}
	const long = 1500 * time.Millisecond
	alone := train(long)
	cmd := exec.Command(os.Args[0])
	cmd.Env = append(os.Environ(), readersOf+"="+server.Listener.Addr().String())
	out, err := cmd.StdoutPipe()
	if err != nil {
		t.Fatal(err)
	}
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		_ = cmd.Process.Kill()
		_ = cmd.Wait()
	})
	if _, err := bufio.NewReader(out).ReadString('\n'); err != nil {
		t.Fatal(err)
	}
	watched := train(long)
	t.Logf("%d watchers take %.2f %% of a processor (%.2f %% with them, %.2f %% without)", manyWatchers, 100*(watched-alone), 100*watched, 100*alone)
	if cost := watched - alone; cost > 0.1 && !slowed {
		t.Errorf("%d watchers take %.1f %% of a processor, want about 1 %%", manyWatchers, 100*cost)
	}
}
