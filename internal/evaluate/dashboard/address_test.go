package dashboard_test

import (
	"bytes"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/evaluate/dashboard"
	"github.com/kelvin-ebm/kelvin/internal/testing/browser"
)

// A link has the hidden curves and the settings of the landscape, and the link that skips to the run keeps them.
func TestTheAddressHasTheWholeView(t *testing.T) {
	page := browser.Open(t)
	url, serve := switchable(t)
	live := long("a", "moons")
	for _, step := range []int{100, 200} {
		live.Picture(dashboard.Picture{Step: step, Landscape: &dashboard.Landscape{X: [2]float64{0, 1}, Y: [2]float64{0, 1}, Columns: 2, Rows: 2, Depth: 12, Energy: bytes.Repeat([]byte{7}, 4)}}, 0)
	}
	serve(live)
	page.Screen(1280, 900, false)
	page.Go(url + dashboard.PagePath + "#run=a")
	const (
		curve  = `document.querySelector(".legend button")`
		slider = `document.querySelector(".film input")`
		chosen = curve + `.ariaPressed === "false" && /energy at step 100/.test(document.querySelector(".landscape").ariaLabel) && !document.querySelector("[name=chains]").checked`
	)
	page.Until(curve + ` && ` + slider + `.max === "1"`)
	page.Eval(curve+`.click(); for (const name of ["energy", "chains"]) document.getElementsByName(name)[0].click(); `+slider+`.focus()`, nil)
	page.Press("ArrowLeft")
	page.Until(chosen + ` && /picture=100/.test(location.hash)`)
	page.Eval(`document.querySelector(".skip").click()`, nil)
	page.Until(`document.activeElement.id === "main"`)
	var view string
	page.Eval(`location.hash`, &view)
	page.Go(url + dashboard.PagePath + "?again" + view)
	page.Until(`location.search === "?again" && ` + chosen)
}
