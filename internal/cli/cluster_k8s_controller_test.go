package cli

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/cli/console"
)

func TestEveryCommandThatMakesAJobTakesPatches(t *testing.T) {
	w := newK8sWorld(t)
	dir := t.TempDir()
	patch := func(name, text string) string {
		must(t, os.WriteFile(filepath.Join(dir, name), []byte(text), 0o644))
		return "--patch=" + filepath.Join(dir, name)
	}
	nodes := patch("nodes.yaml", "spec: {template: {spec: {nodeSelector: {pool: h100}}}}")
	priority := patch("priority.yaml", "metadata: {labels: {kueue.x-k8s.io/priority-class: high}}")
	for _, wrong := range []string{patch("wrong.yaml", "spec: {nodeSelector: {pool: h100}}"), "--patch=" + filepath.Join(dir, "missing.yaml")} {
		_, _, err := w.command(t, "submit", example(replicas6), wrong)
		if console.ExitCode(err) != console.ExitUsage || !strings.Contains(err.Error(), filepath.Base(wrong)) || len(w.exps)+len(w.objects) > 0 {
			t.Errorf("%s: %v, want a mistake of the command line, and nothing done", wrong, err)
		}
	}
	for _, command := range [][]string{{"render", example(replicas6)}, {"submit", example(replicas6)}, {"job", "replicas"}} {
		delete(w.objects, jobPath)
		_, text, err := w.command(t, append(command, nodes, priority)...)
		if job := text + fmt.Sprint(w.objects[jobPath]); err != nil || !strings.Contains(job, "h100") || !strings.Contains(job, "priority-class") {
			t.Errorf("%s: %v, want both patches in %s", command[0], err, job)
		}
	}
}

func TestTokenOfTheController(t *testing.T) {
	w := newK8sWorld(t)
	const secret = "PATCH /api/v1/namespaces/kelvin/secrets/kelvin-controller"
	calls, text, err := w.command(t, "token", "--controller")
	if err != nil || !slices.Equal(calls, []string{"try " + secret, "POST /v1/tokens", secret}) || !strings.Contains(text, "token controller-kelvin-") {
		t.Errorf("%v, %v, %s", calls, err, text)
	}
	if w.token["scope"] != "read" || w.token["ttl_seconds"] != nil {
		t.Errorf("token %v, want one that only reads and does not expire", w.token)
	}
	if _, _, err := w.command(t, "token", "--controller", "--ttl", "1h"); err != nil || w.token["ttl_seconds"] != 3600.0 {
		t.Errorf("with --ttl: %v, %v", w.token, err)
	}
}

func TestTheControllerOutlastsErrorsUntilItsTokenIsRefused(t *testing.T) {
	w := newK8sWorld(t)
	const list = "GET /apis/batch/v1/namespaces/kelvin/jobs" // which this world does not have
	w.revokeAfter = 3
	calls, text, err := w.command(t, "controller", "--every", "1ms")
	if console.ExitCode(err) != console.ExitUnauthorised || !slices.Equal(calls, slices.Repeat([]string{list}, 4)) || strings.Count(text, "not found") != 1 {
		t.Errorf("%v, %v, want one warning in:\n%s", calls, err, text)
	}
	if _, _, err := w.command(t, "controller", "--every", "0s"); console.ExitCode(err) != console.ExitUsage {
		t.Errorf("--every 0s: %v", err)
	}
}
