package server

import (
	"encoding/json"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"
)

// Coordinators have all metrics that the dashboard, the rules and the page about alerts use.
func TestMonitoringFilesNameServedMetrics(t *testing.T) {
	c := startWith(t, nil, func(o *Options) {
		o.CertificateExpires, o.Backups = time.Now, Backups{Dir: t.TempDir(), Every: 24 * time.Hour}
	})
	submit(t, c.admin(t), "moons")
	families, err := c.metrics.registry.Gather()
	if err != nil {
		t.Fatal(err)
	}
	served := map[string]bool{}
	for _, f := range families {
		served[f.GetName()] = true
	}
	name := regexp.MustCompile(`kelvin_[a-z_]+`)
	for _, file := range []string{"k8s/monitoring/rules.yaml", "k8s/monitoring/grafana.json", "docs/operations/setup.md", "docs/alerts.md"} {
		text, err := os.ReadFile(filepath.Join("..", "..", "..", filepath.FromSlash(file)))
		if err != nil {
			t.Fatal(err)
		}
		found := name.FindAllString(string(text), -1)
		for _, metric := range found {
			base := strings.TrimSuffix(strings.TrimSuffix(metric, "_sum"), "_count")
			if !served[metric] && !served[base] && metric != "kelvin_last_cut_step" { // there is none before the first cut
				t.Errorf("%s: %s is not among the metrics", file, metric)
			}
		}
		if len(found) == 0 {
			t.Errorf("%s names no metric", file)
		}
		if strings.HasSuffix(file, ".json") && !json.Valid(text) {
			t.Errorf("%s is no JSON", file)
		}
	}
}

// Each rule links to the part of the page that says what to do, and each metric with an alert is documented.
func TestEveryAlertIsExplained(t *testing.T) {
	read := func(file string) string {
		t.Helper()
		text, err := os.ReadFile(filepath.Join("..", "..", "..", filepath.FromSlash(file)))
		if err != nil {
			t.Fatal(err)
		}
		return string(text)
	}
	page, rules := read("docs/alerts.md"), read("k8s/monitoring/rules.yaml")
	alerts := regexp.MustCompile(`- alert: (\w+)`).FindAllStringSubmatch(rules, -1)
	if len(alerts) == 0 {
		t.Fatal("no rules")
	}
	for _, alert := range alerts {
		if !strings.Contains(page, "\n### "+alert[1]+"\n") {
			t.Errorf("the page has no part %s", alert[1])
		}
		if !strings.Contains(rules, "docs/alerts.md#"+strings.ToLower(alert[1])+"\n") {
			t.Errorf("the rule %s does not lead to the page", alert[1])
		}
	}
	for _, metric := range regexp.MustCompile(`kelvin_[a-z_]+`).FindAllString(rules, -1) {
		if !strings.Contains(page, strings.TrimSuffix(strings.TrimSuffix(metric, "_sum"), "_count")) {
			t.Errorf("the page does not say when %s fires an alert", metric)
		}
	}
}
