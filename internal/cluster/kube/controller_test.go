package kube_test

import (
	"encoding/json"
	"fmt"
	"log/slog"
	"maps"
	"net/http"
	"net/http/httptest"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/google/go-cmp/cmp"
	meta "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"

	"github.com/kelvin-ebm/kelvin/internal/cluster/kube"
	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
)

const (
	jobs      = "/apis/batch/v1/namespaces/lab/jobs"
	jobSets   = "/apis/jobset.x-k8s.io/v1alpha2/namespaces/lab/jobsets"
	workloads = "/apis/kueue.x-k8s.io/v1beta1/namespaces/lab/workloads"
)

// stored is an object of a [world].
type stored struct {
	meta.ObjectMeta `json:"metadata"`
	Spec            map[string]any `json:"spec"`
	Status          map[string]any `json:"status"`
}

// world replaces Kubernetes and the coordinators for the controller. It stores objects, and checks their versions as an API server does.
type world struct {
	mu        sync.Mutex
	resources map[string][]*stored // by path; one that is missing is not installed
	exps      []api.Experiment
	quotas    []api.Quota
	pool      []api.PoolReplica
	forbidden string // name of an object that may not be changed
	meanwhile func() // called after the Jobs were read
	writes    int

	reconcile func() error
}

func newWorld(t *testing.T) *world {
	t.Helper()
	w := &world{resources: map[string][]*stored{jobs: {}}}
	server := httptest.NewServer(w)
	t.Cleanup(server.Close)
	config := filepath.Join(t.TempDir(), "config")
	text := fmt.Sprintf(`{current-context: x, clusters: [{name: c, cluster: {server: %q}}], contexts: [{name: x, context: {cluster: c, namespace: lab}}]}`, server.URL)
	if err := os.WriteFile(config, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
	k, err := kube.Open(kube.Access{Kubeconfig: config})
	if err != nil {
		t.Fatal(err)
	}
	coordinators, err := api.New(api.Config{Endpoints: []string{server.URL}})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(coordinators.Close)
	w.reconcile = func() error { return k.Reconcile(t.Context(), coordinators, slog.New(slog.DiscardHandler)) }
	return w
}

func (w *world) ServeHTTP(out http.ResponseWriter, r *http.Request) {
	w.mu.Lock()
	defer w.mu.Unlock()
	var answer any
	switch all, installed := w.resources[r.URL.Path]; {
	case r.URL.Path == "/v1/experiments":
		if w.meanwhile != nil {
			w.meanwhile()
		}
		answer = api.List[api.Experiment]{Items: w.exps}
	case r.URL.Path == "/v1/pool":
		answer = api.List[api.PoolReplica]{Items: w.pool}
	case r.URL.Path == "/v1/quotas":
		answer = api.List[api.Quota]{Items: w.quotas}
	case r.URL.Path == "/apis/kueue.x-k8s.io" && w.resources[workloads] != nil:
		answer = meta.APIGroup{PreferredVersion: meta.GroupVersionForDiscovery{Version: "v1beta1"}}
	case installed:
		selector, _ := labels.Parse(r.URL.Query().Get("labelSelector"))
		answer = map[string]any{"items": slices.DeleteFunc(slices.Clone(all), func(o *stored) bool { return !selector.Matches(labels.Set(o.Labels)) })}
	default:
		out.WriteHeader(w.write(r))
	}
	_ = json.NewEncoder(out).Encode(answer)
}

// write handles a merge patch or a deletion, and returns the status.
func (w *world) write(r *http.Request) int {
	resource, name := path.Dir(r.URL.Path), path.Base(r.URL.Path)
	i := slices.IndexFunc(w.resources[resource], func(o *stored) bool { return o.Name == name })
	if i < 0 {
		return http.StatusNotFound
	}
	o := w.resources[resource][i]
	var change struct {
		stored
		Preconditions struct{ ResourceVersion string }
	}
	switch err := json.NewDecoder(r.Body).Decode(&change); {
	case err != nil:
		return http.StatusBadRequest
	case name == w.forbidden:
		return http.StatusForbidden
	case !slices.Contains([]string{"", o.ResourceVersion}, change.ResourceVersion+change.Preconditions.ResourceVersion):
		return http.StatusConflict
	}
	w.writes++
	if r.Method == http.MethodDelete {
		w.resources[resource] = slices.Delete(w.resources[resource], i, i+1)
		return http.StatusOK
	}
	o.ResourceVersion += "1"
	maps.Copy(o.Spec, change.Spec)
	maps.Copy(o.Annotations, change.Annotations)
	maps.DeleteFunc(o.Annotations, func(_, value string) bool { return value == "" }) // null
	return http.StatusOK
}

// add adds an object with the labels of an experiment's replicas.
func (w *world) add(resource, name string) *stored {
	o := &stored{
		ObjectMeta: meta.ObjectMeta{Name: name, ResourceVersion: "1", Labels: kube.Labels(name), Annotations: map[string]string{}},
		Spec:       map[string]any{},
	}
	w.resources[resource] = append(w.resources[resource], o)
	return o
}

// becomes sets the state of an experiment of ada with two shards, which is created if necessary.
func (w *world) becomes(name, desired, phase string) *api.Experiment {
	i := slices.IndexFunc(w.exps, func(e api.Experiment) bool { return e.Name == name })
	if i < 0 {
		i = len(w.exps)
		w.exps = append(w.exps, api.Experiment{Name: name, Owner: "ada", Shards: 2})
	}
	w.exps[i].Desired, w.exps[i].Phase = desired, phase
	return &w.exps[i]
}

// stops reconciles, and checks the names of all objects that are suspended or inactive. A second pass must change nothing.
func (w *world) stops(t *testing.T, want ...string) {
	t.Helper()
	for pass := range 2 {
		w.writes = 0
		if err := w.reconcile(); err != nil || pass > 0 && w.writes > 0 {
			t.Fatalf("pass %d: %d writes, %v", pass, w.writes, err)
		}
	}
	var got []string
	for _, all := range w.resources {
		for _, o := range all {
			if o.Spec["suspend"] == true || o.Spec["active"] == false {
				got = append(got, o.Name)
			}
		}
	}
	slices.Sort(got)
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("stopped objects (-want +got):\n%s", diff)
	}
}

func TestJobsAndJobSetsFollowAPause(t *testing.T) {
	for _, resource := range []string{jobs, jobSets} {
		w := newWorld(t)
		job := w.add(resource, "a")
		job.Labels["kueue.x-k8s.io/queue-name"] = "lab" // means nothing without Kueue
		w.becomes("a", api.Pause, api.Running)
		w.stops(t) // the replicas still write the checkpoint
		w.becomes("a", api.Pause, api.Paused)
		w.stops(t, "a")
		w.becomes("a", api.Run, api.Queued)
		w.stops(t)
		if len(job.Annotations) > 0 {
			t.Errorf("annotations %v are left", job.Annotations)
		}
		w.becomes("a", api.Pause, api.Paused)
		w.stops(t, "a")
		w.becomes("a", api.Pause, api.Degraded)
		w.stops(t, "a") // it may be repaired
		w.becomes("a", api.Cancel, api.Cancelled)
		if w.stops(t); len(w.resources[resource]) > 0 {
			t.Errorf("%s: the suspended object of a cancelled experiment is still there", resource)
		}
	}
}

func TestTheControllerLeavesOtherJobsAlone(t *testing.T) {
	w := newWorld(t)
	w.add(jobs, "by-hand").Spec["suspend"] = true
	w.add(jobs, "foreign").Labels["app.kubernetes.io/name"] = "other"
	w.add(jobs, "owned").OwnerReferences = []meta.OwnerReference{{Kind: "JobSet", Controller: new(true)}}
	w.add(jobs, "ended").Status = map[string]any{"conditions": []any{map[string]any{"type": "Failed", "status": "True"}}}
	w.add(jobs, "unknown")
	for _, state := range [][2]string{{api.Pause, api.Paused}, {api.Run, api.Running}, {api.Cancel, api.Cancelled}} {
		for _, name := range []string{"by-hand", "foreign", "owned", "ended"} {
			w.becomes(name, state[0], state[1])
		}
		if err := w.reconcile(); err != nil || w.writes > 0 {
			t.Errorf("%s: %d writes, %v", state[1], w.writes, err)
		}
	}
}

func TestKueueKeepsItsField(t *testing.T) {
	w := newWorld(t)
	job := w.add(jobs, "a")
	job.UID, job.Labels["kueue.x-k8s.io/queue-name"] = "uid-a", "lab"
	w.add(workloads, "of-another")
	w.becomes("a", api.Pause, api.Paused)
	if err := w.reconcile(); err == nil || !strings.Contains(err.Error(), "job a: it keeps its pods, since Kueue has made no Workload") {
		t.Errorf("without a Workload: %v", err)
	}
	workload := func(name string) *stored {
		o := w.add(workloads, name)
		o.Labels["kueue.x-k8s.io/job-uid"] = "uid-a"
		return o
	}
	workload("first")
	w.stops(t, "first")
	workload("second")
	workload("by-admin").Spec["active"] = false
	w.stops(t, "by-admin", "first", "second")

	w.becomes("a", api.Run, api.Queued)
	w.forbidden = "second"
	if err := w.reconcile(); err == nil {
		t.Error("no error, although a Workload stays inactive")
	}
	w.forbidden = ""
	w.stops(t, "by-admin")
	if len(job.Spec)+len(job.Annotations) > 0 {
		t.Errorf("the Job has %v and %v, want it as it was", job.Spec, job.Annotations)
	}
}

func TestOnlyJobsThatFitIntoTheQuotaHavePods(t *testing.T) {
	w := newWorld(t)
	w.quotas = []api.Quota{{Owner: "ada", Replicas: 3}}
	w.becomes("without-job", api.Run, api.Queued).Replicas = 1
	for _, name := range []string{"a", "b", "c", "small", "of-bob"} {
		w.add(jobs, name)
		w.becomes(name, api.Run, api.Queued)
	}
	w.becomes("small", api.Run, api.Queued).Replicas = 1 // it would fit, but must wait for its turn
	w.becomes("of-bob", api.Run, api.Queued).Owner = "bob"
	w.stops(t, "b", "c", "small")
	w.becomes("a", api.Run, api.Running)
	w.becomes("c", api.Run, api.Queued).Priority = 1
	w.stops(t, "b", "c", "small")
	w.becomes("a", api.Pause, api.Paused)
	w.stops(t, "a", "b", "small")
	w.becomes("c", api.Run, api.Completed)
	w.stops(t, "a")
	w.becomes("b", api.Run, api.Running)
	w.becomes("a", api.Run, api.Paused)
	w.stops(t, "a", "small")
	w.quotas = nil
	w.stops(t)
}

func TestOneJobDoesNotHoldUpTheOthers(t *testing.T) {
	w := newWorld(t)
	for _, name := range []string{"refused", "changed", "plain"} {
		w.add(jobs, name)
		w.becomes(name, api.Pause, api.Paused)
	}
	changed, plain := w.resources[jobs][1], w.resources[jobs][2]
	w.forbidden, w.meanwhile = "refused", func() { changed.ResourceVersion += "1" }
	err := w.reconcile()
	if err == nil || !strings.Contains(err.Error(), "job refused: ") || strings.Contains(err.Error(), "changed") || len(changed.Spec) > 0 || plain.Spec["suspend"] != true {
		t.Errorf("%v; changed %v, plain %v", err, changed.Spec, plain.Spec)
	}
	w.forbidden, w.meanwhile = "", nil
	w.stops(t, "changed", "plain", "refused")
}

func TestAJobGetsAnIndexForEachPodWithoutAGoodCard(t *testing.T) {
	w := newWorld(t)
	job := w.add(jobs, "a")
	job.Spec["completions"] = 2.0
	w.becomes("a", api.Run, api.Running)
	check := func(what string, want float64, pool ...api.PoolReplica) {
		t.Helper()
		w.pool = pool
		w.stops(t)
		if job.Spec["completions"] != want {
			t.Errorf("%s: %v, want %g indexes", what, job.Spec, want)
		}
	}
	broken := api.PoolReplica{ID: "a-0", Bound: "a", Fault: api.CardBroken}
	hung := api.PoolReplica{ID: "a-1-0", Process: "a-1", Bound: "a", Fault: api.CardHung}
	check("no pod occupies the card", 2, api.PoolReplica{ID: "a-0", Fault: api.CardBroken})
	check("a pod has another card", 2, hung, api.PoolReplica{ID: "a-1-1", Process: "a-1", Fault: api.CardSlow})
	check("one pod", 3, broken)
	check("its quarantine is over", 3)
	check("it fails again", 3, broken)
	job.Labels["kueue.x-k8s.io/queue-name"] = "lab"
	check("Kueue would interrupt it", 3, broken, hung)
	w.becomes("a", api.Run, api.Waiting)
	check("two pods", 4, broken, hung)
}

// Kueue itself puts the Jobs of a namespace with a default queue into it.
func TestAJobThatComesIntoAQueueGivesUpNoIndex(t *testing.T) {
	w := newWorld(t)
	plain, queued := w.add(jobs, "plain"), w.add(jobs, "queued")
	plain.Spec["maxFailedIndexes"], queued.Spec["maxFailedIndexes"] = 2.0, 2.0
	queued.Labels["kueue.x-k8s.io/queue-name"] = "default"
	for range 2 {
		if err := w.reconcile(); err != nil {
			t.Fatal(err)
		}
	}
	if plain.Spec["maxFailedIndexes"] != 2.0 || queued.Spec["maxFailedIndexes"] != 0.0 || w.writes != 1 {
		t.Errorf("%v without a queue and %v in one after %d changes, want 2 and 0 after one", plain.Spec, queued.Spec, w.writes)
	}
}
