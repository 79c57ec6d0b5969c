package clustercmd

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/spf13/cobra"
)

// setContext runs ctx set.
func setContext(t *testing.T, args ...string) {
	t.Helper()
	cmd := newContextSetCommand()
	cmd.SetArgs(args)
	cmd.SetOut(t.Output())
	if err := cmd.ExecuteContext(t.Context()); err != nil {
		t.Fatal(err)
	}
}

// A flag overrides the variable and the context, even with the value false.
func TestInsecureCanBeTakenBack(t *testing.T) {
	t.Setenv(ConfigVariable, filepath.Join(t.TempDir(), "config.yaml"))
	t.Setenv(ServerVariable, "")
	setContext(t, "lab", "--server", "http://lab.example:8443", "--insecure")
	for _, variable := range []string{"", "1"} {
		t.Setenv("KELVIN_INSECURE", variable)
		for flag, want := range map[string]bool{"--patience=1s": true, "--insecure": true, "--insecure=false": false} {
			var f Flags
			cmd := &cobra.Command{}
			f.Add(cmd)
			if err := cmd.ParseFlags([]string{flag}); err != nil {
				t.Fatal(err)
			}
			if a, err := f.Access(); err != nil || a.Insecure != want {
				t.Errorf("%s, variable %q: insecure %v, %v, want %v", flag, variable, a.Insecure, err, want)
			}
		}
	}
}

// The file of contexts may be a link, for example into a folder that several machines share.
func TestContextsAreWrittenThroughALink(t *testing.T) {
	dir := t.TempDir()
	link, file := filepath.Join(dir, "config.yaml"), filepath.Join(dir, "shared.yaml")
	if err := os.Symlink("shared.yaml", link); err != nil {
		t.Skip(err)
	}
	t.Setenv(ConfigVariable, link)
	for _, name := range []string{"a", "b"} { // the first makes the file
		setContext(t, name, "--server", "http://localhost:1")
		if text, err := os.ReadFile(file); err != nil || !strings.Contains(string(text), "name: "+name) {
			t.Errorf("%s: %v, %s, want the context in the file that the link names", name, err, text)
		}
	}
}
