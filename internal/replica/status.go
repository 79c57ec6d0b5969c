package replica

import (
	"fmt"
	"net/http"
	"runtime/debug"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/support/runclock"
	"golang.org/x/mod/semver"
)

const (
	// A step may take paces times the moving average, plus slack.
	slack = 30 * time.Second
	paces = 5
	// cardSlack replaces slack for the programs on a GPU. It is as long as it can be if a process is to end two minutes after its card hangs.
	cardSlack = 80 * time.Second
	// patient is how long work of unknown length may take: the first step of a run or of new programs, and all other commands.
	patient = 10 * time.Minute
	// longestCompilation is how long one program may take to compile. XLA tests kernels on the card meanwhile, so it can hang too.
	longestCompilation = 2 * time.Hour
	// smoothing is the weight of the last step in the moving average.
	smoothing = 0.1
)

// Status shows what a replica does, for monitoring its process; see Options.Status. The zero value stands for a replica that has not
// started. It is safe for concurrent use. All methods work on nil and do nothing.
type Status struct {
	mu         sync.Mutex
	registered bool
	waiting    string                 // what it waits for while no command runs
	command    Op                     // running command; 0 for none
	step       int                    // last step
	pace       time.Duration          // moving average of a step; 0 before the first
	moved      time.Time              // time of the last step, or of the start of the command
	stepped    time.Time              // when the last step of this command was made; zero before the first
	trained    time.Time              // the same for the last training step of any command; zero during a job, whose steps are spans of time
	shards     int                    // that it holds
	inJob      bool                   // see [Job]
	card       *card                  // nil unless it computes on a GPU
	pulls      map[*engine.Key]string // blobs that it waits for, with the replica that must send them
	compiling  *runclock.Activity     // of its backend; nil before that is open
	parts      []*Status              // of the replicas that it stands for, see [Options.OnDevices]; nil: of one
}

func (s *Status) change(f func()) {
	if s != nil {
		s.mu.Lock()
		defer s.mu.Unlock()
		f()
	}
}

// waits sets what the replica waits for outside of commands.
func (s *Status) waits(what string) { s.change(func() { s.waiting = what }) }

// watches begins an experiment, and makes the compilations of its backend count as progress.
func (s *Status) watches(compiling *runclock.Activity) {
	s.change(func() { s.compiling, s.card, s.pace, s.shards, s.trained = compiling, nil, 0, 0, time.Time{} })
}

// holds records the number of shards in a new generation. Steps take longer with more of them.
func (s *Status) holds(shards int, job bool) {
	s.change(func() {
		if shards > s.shards && s.shards > 0 {
			s.pace = s.pace * time.Duration(shards) / time.Duration(s.shards)
		}
		if s.shards, s.inJob = shards, job; job {
			s.trained = time.Time{}
		}
	})
}

// leased sets whether the replica has a lease.
func (s *Status) leased(has bool) { s.change(func() { s.registered = has }) }

// begins records the start of a command.
func (s *Status) begins(op Op) {
	s.change(func() { s.command, s.moved, s.stepped = op, runclock.Now(), time.Time{} })
}

func (s *Status) ends() { s.change(func() { s.command = 0 }) }

// made records a step.
func (s *Status) made(step int, took time.Duration) {
	s.change(func() {
		// Earlier steps say nothing about those of new programs, so the average begins again.
		if _, compiled := s.compiling.State(); s.pace == 0 || runclock.Since(compiled) <= took {
			s.pace = max(s.pace, took)
		}
		s.pace += time.Duration(smoothing * float64(took-s.pace))
		s.step, s.moved, s.stepped = step, runclock.Now(), runclock.Now()
		if !s.inJob {
			s.trained = s.stepped
		}
	})
}

// cardLimit returns how long the GPU may take for the programs that have been started on it.
func (s *Status) cardLimit() time.Duration {
	s.mu.Lock()
	defer s.mu.Unlock()
	compiles, compiled := s.compiling.State()
	switch limit := cardSlack + paces*s.pace; {
	case compiles:
		return longestCompilation
	case !s.trained.After(compiled) || s.command == Judge || s.command == Surface || s.command == Energies:
		return max(patient, limit)
	default:
		return limit
	}
}

// owes records that a blob from another replica is missing, until the returned function is called.
func (s *Status) owes(key engine.Key, who string) (came func()) {
	if s == nil {
		return func() {}
	}
	s.change(func() {
		if s.pulls == nil {
			s.pulls = map[*engine.Key]string{}
		}
		s.pulls[&key] = who
	})
	return func() { s.change(func() { delete(s.pulls, &key); s.moved = runclock.Now() }) }
}

// Live returns what the replica does. ok is true if steps are made in time, or if the replica compiles or waits for others. It is false
// if the replica's GPU is broken or hangs.
func (s *Status) Live() (what string, ok bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.parts != nil {
		for i, part := range s.parts {
			if what, ok := part.Live(); !ok {
				return fmt.Sprintf("replica %d of the process: %s", i, what), false
			}
		}
		return s.parts[0].Live()
	}
	if why := s.card.fault(); why != nil {
		return why.Error(), false
	}
	if s.command == 0 {
		if s.waiting == "" {
			return "begins", true
		}
		return "waits for " + s.waiting, true
	}
	for key, who := range s.pulls {
		return fmt.Sprintf("%s after step %d: waits for %v of replica %s", s.command, s.step, *key, who), true
	}
	what = fmt.Sprintf("%s after step %d", s.command, s.step)
	compiles, compiled := s.compiling.State()
	limit := max(patient, slack+paces*s.pace)
	if compiles {
		what += ", compiling"
		limit = longestCompilation
	} else if s.command == Run && s.stepped.After(compiled) && s.card == nil { // a GPU has its own watch, and a step goes on while it answers
		limit = slack + paces*s.pace
	}
	silent := min(runclock.Since(s.moved), runclock.Since(compiled))
	if silent <= limit {
		return what, true
	}
	return fmt.Sprintf("%s: no progress for %v, want some every %v", what, silent.Round(time.Second), limit.Round(time.Second)), false
}

// Ready reports whether the replica is registered.
func (s *Status) Ready() bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.parts != nil {
		return !slices.ContainsFunc(s.parts, func(part *Status) bool { return !part.Ready() })
	}
	return s.registered
}

// Handler answers /livez and /readyz with 200 or 503 and a line about what the replica does.
func (s *Status) Handler() http.Handler {
	answer := func(w http.ResponseWriter, text string, ok bool) {
		w.Header().Set("Content-Type", "text/plain; charset=utf-8")
		if !ok {
			w.WriteHeader(http.StatusServiceUnavailable)
		}
		fmt.Fprintln(w, text)
	}
	mux := http.NewServeMux()
	mux.HandleFunc("GET /livez", func(w http.ResponseWriter, _ *http.Request) {
		text, ok := s.Live()
		answer(w, text, ok)
	})
	mux.HandleFunc("GET /readyz", func(w http.ResponseWriter, _ *http.Request) {
		text, _ := s.Live()
		answer(w, text, s.Ready())
	})
	return mux
}

// released is the version of a release, which the linker writes: scripts/release.sh.
var released string

// Version returns the version of the release or the module, or else the commit of the program.
func Version() string {
	if released != "" {
		return released
	}
	info, ok := debug.ReadBuildInfo()
	if !ok {
		return "unknown"
	}
	v := info.Main.Version
	for _, s := range info.Settings {
		if s.Key == "vcs.revision" && (v == "" || v == "(devel)") {
			v = s.Value[:min(12, len(s.Value))]
		}
	}
	if v == "" || v == "(devel)" {
		return "development"
	}
	return v
}

// otherVersion and wanted are parts of the error that refuses a replica with another version.
const otherVersion, wanted = " is of version ", ", and the other replicas are of version "

// OtherVersion returns the message with which a coordinator refuses a replica whose version differs from that of the working ones. The
// replica reads both versions from it.
func OtherVersion(id, version, others string) string {
	return "replica " + id + otherVersion + version + wanted + others + ": the numbers would differ"
}

// outdated returns an error if a replica was refused because its program is older than those of the working replicas, since it would always
// be refused. It returns nil for other refusals. A newer program should wait until the others are replaced. It also returns nil if the
// versions cannot be compared.
func outdated(refusal error, version string) error {
	_, after, found := strings.Cut(refusal.Error(), otherVersion+version+wanted)
	others, _, whole := strings.Cut(after, ": ")
	if !found || !whole || !semver.IsValid(version) || !semver.IsValid(others) || semver.Compare(version, others) >= 0 {
		return nil
	}
	return fmt.Errorf("%w: this replica is of version %s, those at work are of version %s: install that version here", errIncompatible, version, others)
}
