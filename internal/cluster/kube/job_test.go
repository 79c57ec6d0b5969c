package kube_test

import (
	"flag"
	"fmt"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/cluster/kube"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testfiles"
)

var update = flag.Bool("update", false, "rewrite the golden files")

func some() kube.Replicas {
	return kube.Replicas{
		Experiment: "digits", Namespace: "kelvin", Replicas: 8, Standbys: 1, Image: "ghcr.io/kelvin-ebm/kelvin:0.1.0-cuda13",
		Coordinators: []string{"https://kelvin.kelvin.svc:8443"}, Secret: "kelvin-join", CPU: "2", Memory: "8Gi", GPU: true,
		Queue: "lab", Data: []kube.Claim{{Name: "digits", Path: "/data"}},
	}
}

// TestJobWithEverything sets every option; k8s/examples/replicas has the Job without options.
func TestJobWithEverything(t *testing.T) {
	job, err := kube.NewJob(some())
	if err != nil {
		t.Fatal(err)
	}
	text, err := kube.YAML(job)
	if err != nil {
		t.Fatal(err)
	}
	testfiles.CompareGolden(t, "testdata/job.yaml", text, *update)
}

// A pod requests the disk that its temporary folder may take, unless that would keep it out of a queue which worked before.
func TestPodsRequestTheirDisk(t *testing.T) {
	for _, tc := range []struct {
		fetched                     int64
		queue, disk, limit, request string
	}{
		{0, "", "", "2Gi", "2Gi"},
		{5 << 30, "", "", "12Gi", "12Gi"},
		{5 << 30, "", "40Gi", "40Gi", "40Gi"},
		{5 << 30, "lab", "", "12Gi", "0"},
		{5 << 30, "lab", "40Gi", "40Gi", "40Gi"},
	} {
		r := some()
		r.Fetched, r.Queue, r.Disk = tc.fetched, tc.queue, tc.disk
		job, err := kube.NewJob(r)
		if err != nil {
			t.Fatal(err)
		}
		pod := job.Spec.Template.Spec
		limit, request := pod.Volumes[0].EmptyDir.SizeLimit, pod.Containers[0].Resources.Requests.StorageEphemeral()
		if limit.String() != tc.limit || request.String() != tc.request {
			t.Errorf("%+v: limit %s, request %s", tc, limit, request)
		}
	}
}

func TestFaultsAreToldTogether(t *testing.T) {
	r := kube.Replicas{Experiment: "Two_Moons", Namespace: "a.b", Standbys: -1, Coordinators: []string{"http://kelvin:8443"}, Memory: "-1", CPU: "many", Disk: "0",
		Queue: "A", Data: []kube.Claim{{Name: "x", Path: "/a"}, {Name: "y", Path: "/a"}, {Name: "z", Path: "rel"}}}
	err := r.Validate()
	if err == nil {
		t.Fatal("accepted")
	}
	for _, want := range []string{
		`name: "Two_Moons" cannot be that of a Job, want at most 58 lower-case letters`, `namespace: "a.b"`, "replicas: 0, want at least 1", "standbys: -1", `image: ""`,
		`coordinators: "http://kelvin:8443"`, `secret: ""`, `queue: "A"`, `cpu: "many"`, `memory: "-1"`, `disk: "0"`, "claims x and y, both at /a", `claim z at "rel"`,
	} {
		if !strings.Contains(err.Error(), want) {
			t.Errorf("%q is missing in:\n%v", want, err)
		}
	}
}

func TestNamesOfJobs(t *testing.T) {
	for name, want := range map[string]bool{
		"a": true, "two-moons": true, "2026": true, strings.Repeat("a", 58): true, strings.Repeat("a", 59): false, "": false, "-a": false, "a-": false, "A": false, "a.b": false, "a_b": false,
	} {
		if err := kube.CheckName(name); (err == nil) != want {
			t.Errorf("%q: %v", name, err)
		}
	}
}

func TestMostPods(t *testing.T) {
	r := some()
	r.Replicas, r.Standbys = 9_999, 1
	if err := r.Validate(); err != nil {
		t.Error(err)
	}
	r.Standbys++
	if err := r.Validate(); err == nil {
		t.Error("10001 pods are accepted")
	}
}

func TestParseClaim(t *testing.T) {
	for text, ok := range map[string]bool{
		"digits=/data": true, "a.b=/x/y": true, "digits": false, "=/data": false, "digits=": false, "digits=data": false, "digits=/": false, "digits=/tmp": false,
		"digits=/run/kelvin": false, "digits=/a/../b": false, "Digits=/data": false,
		// These cannot be mounted: a read-only volume cannot contain another one, and Kubernetes does not accept colons.
		"digits=/run": false, "digits=/run/kelvin/data": false, "digits=/da:ta": false, "digits=/running": true, "digits=/tmp/data": true,
	} {
		if c, err := kube.ParseClaim(text); (err == nil) != ok || ok && c.Name+"="+c.Path != text {
			t.Errorf("%q: %v, %v", text, c, err)
		}
	}
}

func ExampleNewJob() {
	job, err := kube.NewJob(kube.Replicas{
		Experiment: "digits", Namespace: "kelvin", Replicas: 8, Standbys: 1, Image: "ghcr.io/kelvin-ebm/kelvin:0.1.0-cpu",
		Coordinators: []string{"https://kelvin.kelvin.svc:8443"}, Secret: "kelvin-join", CPU: "2", Memory: "8Gi",
	})
	if err != nil {
		panic(err)
	}
	fmt.Println(*job.Spec.Completions, "indexes;", job.Spec.Template.Spec.Containers[0].Args[4])
	// Output: 9 indexes; --id=digits-$(JOB_COMPLETION_INDEX)
}
