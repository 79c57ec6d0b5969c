package sampling

import (
	"strings"
	"testing"
)

func TestTemperingConfig(t *testing.T) {
	c, err := TemperingConfig([]string{"rungs=4", "betas=[0, 0.2, 0.5, 1]", "chains=5", "ladder=fixed", "schedule=seo"})
	if err != nil || c.Rungs != 4 || len(c.Betas) != 4 || c.Chains != 5 || c.Schedule != "seo" || c.Path != "linear" {
		t.Errorf("%+v, %v", c, err)
	}
	_, err = TemperingConfig([]string{"rungs=0", "adapt_every=3", "path=sideways"})
	if err == nil || !strings.Contains(err.Error(), "rungs: 0") || !strings.Contains(err.Error(), `path: "sideways"`) {
		t.Errorf("%v, want every fault", err)
	}
	if _, err = TemperingConfig([]string{"adapt_every=3", "reference_scale=2", "split=2", "placement=rung"}); err == nil || !strings.Contains(err.Error(), "split: is about training") || !strings.Contains(err.Error(), "placement: is about training") ||
		!strings.Contains(err.Error(), "adapt_every: is about training") || !strings.Contains(err.Error(), "--reference-std") {
		t.Errorf("%v, want no keys about training", err)
	}
}
