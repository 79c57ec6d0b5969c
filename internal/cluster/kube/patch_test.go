package kube_test

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	batch "k8s.io/api/batch/v1"
	core "k8s.io/api/core/v1"

	"github.com/kelvin-ebm/kelvin/internal/cluster/kube"
)

func someJob(t *testing.T) *batch.Job {
	t.Helper()
	job, err := kube.NewJob(some())
	if err != nil {
		t.Fatal(err)
	}
	return job
}

func TestPatchChangesOnlyWhatItNames(t *testing.T) {
	const patch = "\ufeff" + `# The first document is empty.
---
apiVersion: batch/v1
kind: Job
metadata:
  labels: {kueue.x-k8s.io/priority-class: high}
  annotations: {kueue.x-k8s.io/elastic-job: "true"}
spec:
  template:
    metadata:
      annotations: {kueue.x-k8s.io/podset-required-topology: rack}
    spec:
      nodeSelector: {pool: h100}
      tolerations: [{key: spot, operator: Exists}]
      resourceClaims: [{name: gpu, resourceClaimTemplateName: one-gpu}]
      containers:
        - {name: exporter, image: "exporter:1"}
        - name: replica
          args: [--log-level=debug, --grace=25s]
          resources:
            claims: [{name: gpu}]
            requests: {nvidia.com/gpu: null}
            limits: {nvidia.com/gpu: null}
---
{"spec": {"template": {"spec": {"tolerations": [{"key": "lab", "operator": "Exists"}]}}}}
`
	job := someJob(t)
	got, err := kube.Patch(job, []byte(strings.ReplaceAll(patch, "\n", "\r\n")))
	if err != nil {
		t.Fatal(err)
	}
	if diff := cmp.Diff(someJob(t), job); diff != "" {
		t.Errorf("the argument has changed:\n%s", diff)
	}
	want := someJob(t)
	want.Labels["kueue.x-k8s.io/priority-class"] = "high"
	want.Annotations = map[string]string{"kueue.x-k8s.io/elastic-job": "true"}
	want.Spec.Template.Annotations = map[string]string{"kueue.x-k8s.io/podset-required-topology": "rack"}
	pod := &want.Spec.Template.Spec
	pod.NodeSelector = map[string]string{"pool": "h100"}
	pod.Tolerations = append(pod.Tolerations, core.Toleration{Key: "spot", Operator: "Exists"}, core.Toleration{Key: "lab", Operator: "Exists"})
	pod.ResourceClaims = []core.PodResourceClaim{{Name: "gpu", ResourceClaimTemplateName: new("one-gpu")}}
	pod.Containers = append(pod.Containers, core.Container{Name: "exporter", Image: "exporter:1"})
	replica := &pod.Containers[0]
	replica.Args = append(replica.Args, "--log-level=debug")
	replica.Resources.Claims = []core.ResourceClaim{{Name: "gpu"}}
	delete(replica.Resources.Requests, "nvidia.com/gpu")
	delete(replica.Resources.Limits, "nvidia.com/gpu")
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}

func TestPatchesThatAreRefused(t *testing.T) {
	pod := func(fields string) string { return "spec: {template: {spec: {" + fields + "}}}" }
	for patch, want := range map[string]string{
		"":                                    "it is empty",
		"# only a comment":                    "it is empty",
		"spec: {":                             "line 1",
		"spec: {}\nspec: {}":                  `"spec" already set`,
		"- {op: add, path: /spec/suspend}":    "it is no strategic merge patch",
		"spec: {nodeSelector: {a: b}}":        `unknown field "spec.nodeSelector", want fields of a Job, with those of the pod below spec.template.spec`,
		pod("nodeselector: {a: b}"):           `unknown field "spec.template.spec.nodeselector"`,
		pod("nodeSelector: {a: 1}"):           "nodeSelector",
		pod("containers: [{image: x}]"):       "merge key: name",
		pod("containers: [{name: replicas}]"): `container "replicas" has no image`,
		pod("containers: [replica]"):          "want fields of a Job",
		pod("containers: [null]"):             "want fields of a Job",
		pod("containers: null"):               "container replica cannot be removed",
		"kind: Pod":                           "kind cannot be changed",
		"metadata: {name: other}":             "metadata.name cannot be changed",
		"metadata: {namespace: other}":        "--namespace sets it",
		"spec: {parallelism: 2}":              "spec.parallelism cannot be changed, leave it out: --replicas and --standbys set it",
		"metadata: {labels: null}":            "label app.kubernetes.io/component cannot be changed",
		"spec: {template: {metadata: {labels: {app.kubernetes.io/name: mine}}}}": "label app.kubernetes.io/name cannot be changed",
	} {
		if _, err := kube.Patch(someJob(t), []byte(patch)); err == nil || !strings.Contains(err.Error(), want) || strings.Contains(err.Error(), "\n") {
			t.Errorf("%q: %v, want one line with %q", patch, err, want)
		}
	}
}

func TestAJobInAQueueGivesUpNoIndex(t *testing.T) {
	r := some()
	r.Queue = ""
	plain, err := kube.NewJob(r)
	if err != nil {
		t.Fatal(err)
	}
	patched, err := kube.Patch(plain, []byte("metadata: {labels: {kueue.x-k8s.io/queue-name: lab}}"))
	if err != nil {
		t.Fatal(err)
	}
	got := []int32{*plain.Spec.MaxFailedIndexes, *someJob(t).Spec.MaxFailedIndexes, *patched.Spec.MaxFailedIndexes}
	if diff := cmp.Diff([]int32{r.Pods() / 2, 0, 0}, got); diff != "" {
		t.Errorf("failed indexes without a queue, with one, and with that of a patch (-want +got):\n%s", diff)
	}
	for _, patch := range []string{"spec: {maxFailedIndexes: 1}", "spec: {maxFailedIndexes: null}"} {
		if _, err := kube.Patch(someJob(t), []byte(patch)); err == nil || !strings.HasPrefix(err.Error(), "spec.maxFailedIndexes") {
			t.Errorf("%s: %v, want it refused", patch, err)
		}
	}
}
