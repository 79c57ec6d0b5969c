package kube

import (
	"bufio"
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/support/usertext"
	batch "k8s.io/api/batch/v1"
	core "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/util/strategicpatch"
	documents "k8s.io/apimachinery/pkg/util/yaml"
	strictjson "sigs.k8s.io/json"
	"sigs.k8s.io/yaml"
)

// Patch returns a Job of [NewJob] with the changes of a strategic merge patch in YAML or JSON, as kubectl patch reads it. Several YAML
// documents are applied in their order. Unlike with kubectl, tolerations and the arguments of the replica are added to those that the Job
// has, since the replica needs them.
//
// It is an error if the text has no patch, names a field that Jobs do not have, or changes the Job's name, size or labels, or lets a Job in a
// queue run on with a failed index.
func Patch(job *batch.Job, text []byte) (*batch.Job, error) {
	patches, err := readPatches(text)
	if err != nil {
		return nil, err
	}
	for _, patch := range patches {
		patched, err := merge(job, patch)
		if err != nil {
			return nil, err
		}
		if equality.Semantic.DeepEqual(job.Spec.MaxFailedIndexes, patched.Spec.MaxFailedIndexes) && patched.Labels[queueLabel] != job.Labels[queueLabel] {
			patched.Spec.MaxFailedIndexes = new(maxFailedIndexes(*job.Spec.Completions, patched.Labels))
		}
		if err := checkPatched(job, patched); err != nil {
			return nil, err
		}
		keepLists(&job.Spec.Template.Spec, &patched.Spec.Template.Spec)
		job = patched
	}
	return job, nil
}

// wantPatch ends the errors about the form of a patch.
const wantPatch = "want fields of a Job, with those of the pod below spec.template.spec"

// readPatches returns the documents of a text that are not empty, as JSON.
func readPatches(text []byte) ([][]byte, error) {
	text, err := usertext.Decode(text)
	if err != nil {
		return nil, err
	}
	var patches [][]byte
	reader := documents.NewYAMLReader(bufio.NewReader(bytes.NewReader(text)))
	for {
		document, err := reader.Read()
		if errors.Is(err, io.EOF) {
			break
		}
		if err != nil {
			return nil, err
		}
		patch, err := yaml.YAMLToJSONStrict(document)
		switch {
		case err != nil:
			return nil, errors.New(oneLine(err.Error()))
		case string(patch) == "null":
		case patch[0] != '{':
			return nil, errors.New("it is no strategic merge patch, " + wantPatch)
		default:
			patches = append(patches, patch)
		}
	}
	if len(patches) == 0 {
		return nil, errors.New("it is empty, " + wantPatch)
	}
	return patches, nil
}

// merge applies one patch in JSON, and reads the result as strictly as an API server.
func merge(job *batch.Job, patch []byte) (*batch.Job, error) {
	original, err := json.Marshal(job)
	if err != nil {
		return nil, err
	}
	merged, err := strategicpatch.StrategicMergePatch(original, patch, batch.Job{})
	if err != nil {
		return nil, fmt.Errorf("%s, %s", oneLine(err.Error()), wantPatch)
	}
	var patched batch.Job
	unknown, err := strictjson.UnmarshalStrict(merged, &patched)
	if err != nil {
		return nil, err
	}
	if len(unknown) > 0 {
		return nil, fmt.Errorf("%w, %s", unknown[0], wantPatch)
	}
	return &patched, nil
}

// checkPatched returns an error if a patch has changed something on which the commands, the controller or the network policies rely.
func checkPatched(before, after *batch.Job) error {
	for _, f := range []struct {
		field         string
		before, after any
		instead       string
	}{
		{"apiVersion", before.APIVersion, after.APIVersion, "it is that of Jobs"},
		{"kind", before.Kind, after.Kind, "it is Job"},
		{"metadata.name", before.Name, after.Name, "it is the name of the experiment"},
		{"metadata.namespace", before.Namespace, after.Namespace, "--namespace sets it"},
		{"spec.completions", before.Spec.Completions, after.Spec.Completions, "--replicas and --standbys set it"},
		{"spec.parallelism", before.Spec.Parallelism, after.Spec.Parallelism, "--replicas and --standbys set it"},
		{"spec.completionMode", before.Spec.CompletionMode, after.Spec.CompletionMode, "replicas are named by their index"},
	} {
		if !equality.Semantic.DeepEqual(f.before, f.after) {
			return fmt.Errorf("%s cannot be changed, leave it out: %s", f.field, f.instead)
		}
	}
	labels := Labels(before.Name)
	for _, key := range slices.Sorted(maps.Keys(labels)) {
		if after.Labels[key] != labels[key] || after.Spec.Template.Labels[key] != labels[key] {
			return fmt.Errorf("label %s cannot be changed, leave it out: the Job and its pods are found by it", key)
		}
	}
	if n := after.Spec.MaxFailedIndexes; after.Labels[queueLabel] != "" && after.Spec.BackoffLimitPerIndex != nil && (n == nil || *n > 0) {
		return errors.New("spec.maxFailedIndexes cannot be changed in a queue, leave it out: Kueue evicts a Job with a failed index again and again")
	}
	containers := after.Spec.Template.Spec.Containers
	for _, c := range containers {
		if c.Image == "" {
			return fmt.Errorf("container %q has no image: give it one, or write the name %s to change Kelvin's container", c.Name, container)
		}
	}
	if !slices.ContainsFunc(containers, isReplica) {
		return fmt.Errorf("container %s cannot be removed: it runs the replica", container)
	}
	return nil
}

func isReplica(c core.Container) bool { return c.Name == container }

// keepLists restores the elements of the lists that a strategic merge replaces as a whole. It also keeps the replica as the first
// container, where the components of k8s/ and the commands expect it.
func keepLists(before, after *core.PodSpec) {
	after.Tolerations = union(before.Tolerations, after.Tolerations)
	i := slices.IndexFunc(after.Containers, isReplica)
	replica := after.Containers[i]
	if j := slices.IndexFunc(before.Containers, isReplica); j >= 0 {
		replica.Args = union(before.Containers[j].Args, replica.Args)
	}
	after.Containers = slices.Insert(slices.Delete(after.Containers, i, i+1), 0, replica)
}

// union returns the elements of first, followed by those of second that first does not have.
func union[T any](first, second []T) []T {
	all := slices.Clone(first)
	for _, element := range second {
		if !slices.ContainsFunc(first, func(other T) bool { return equality.Semantic.DeepEqual(element, other) }) {
			all = append(all, element)
		}
	}
	return all
}
