package report

import (
	"path/filepath"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/evaluate/dashboard"
	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/recipes"
)

// writtenSettings returns the keys and values of an experiment in the form of [experiment.Marshal], as in a run's folder. It does not check
// them, so that the settings of a thousand runs are read quickly.
func writtenSettings(text []byte) (out []dashboard.Setting) {
	section := ""
	for line := range strings.SplitSeq(string(text), "\n") {
		key, value, ok := strings.Cut(line, ":")
		if !ok || strings.HasPrefix(strings.TrimSpace(line), "#") {
			continue
		}
		if !strings.HasPrefix(line, " ") {
			section = key
			if value = strings.TrimSpace(value); value != "" {
				out = append(out, dashboard.Setting{Key: key, Value: value})
			}
			continue
		}
		out = append(out, dashboard.Setting{Key: section + "." + strings.TrimSpace(key), Value: strings.TrimSpace(value)})
	}
	return out
}

// SettingsMap returns the written settings by their keys.
func SettingsMap(text []byte) map[string]string {
	out := map[string]string{}
	for _, s := range writtenSettings(text) {
		out[s.Key] = s.Value
	}
	return out
}

// SettingsOf returns the settings of a resolved experiment whose relative paths start at dir; none if it cannot be read.
func SettingsOf(yaml []byte, dir string) []dashboard.Setting {
	c, err := recipes.Parse(filepath.Join(dir, model.ExperimentFile), yaml, nil)
	if err != nil {
		return nil
	}
	return Settings(c)
}

// Settings returns all keys of an experiment with their values, such as tempering.rungs and 8.
func Settings(c *experiment.Config) []dashboard.Setting {
	text, err := experiment.Marshal(c)
	if err != nil { // cannot happen: it was written before
		return nil
	}
	return writtenSettings(text)
}
