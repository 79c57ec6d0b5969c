package cli

import (
	"regexp"
	"strings"
	"testing"

	"github.com/spf13/pflag"
)

func TestGroupedHelpShowsEveryFlagOnce(t *testing.T) {
	for name, groups := range flagGroups {
		cmd, rest, err := newRootCommand().Find(strings.Fields(name))
		if err != nil || len(rest) > 0 {
			t.Fatalf("%s: no such command (%v)", name, err)
		}
		cmd.Flags().Bool("in-no-group", false, "added later")
		help := cmd.UsageString()
		help = help[strings.Index(help, "\nFlags:"):]
		cmd.Flags().VisitAll(func(f *pflag.Flag) {
			lines := regexp.MustCompile(`(?m)^  (-., |    )--`+f.Name+`[ \[]`).FindAllString(help, -1)
			if !f.Hidden && len(lines) != 1 {
				t.Errorf("%s: --%s is shown %d times", name, f.Name, len(lines))
			}
		})
		for _, group := range groups {
			if !strings.Contains(help, "\n"+group.title+":\n  ") {
				t.Errorf("%s: no flag under %q", name, group.title)
			}
		}
	}
}
