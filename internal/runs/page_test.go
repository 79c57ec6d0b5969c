package runs

import (
	"context"
	"errors"
	"fmt"
	"net/http/httptest"
	"net/url"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/evaluate"
	"github.com/kelvin-ebm/kelvin/internal/evaluate/dashboard"
	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/testing/browser"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testlength"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
)

// TestPageInABrowser watches a running training like a person: with a mouse, a keyboard, a phone. PAGE_SHOTS names a folder for screenshots.
func TestPageInABrowser(t *testing.T) {
	testlength.Heavy(t)
	page := browser.Open(t)
	const name = `<img src=x onerror=alert(1)>`
	runs := t.TempDir()
	if _, err := Train(t.Context(), parse(t, backend.Go, small, "seed=4", "tempering.rungs=4"), options(filepath.Join(runs, "before"))); err != nil {
		t.Fatal(err)
	}

	opts := options(filepath.Join(runs, name))
	opts.Page = dashboard.NewLive()
	hub := dashboard.NewHub(dashboard.Join(opts.Page, NewGallery(runs)), evaluate.KeyFigures(), nil)
	server := httptest.NewServer(hub.Handler())
	defer server.Close()
	defer hub.Close() // first, since it has the connections
	ctx, interrupt := context.WithCancel(t.Context())
	defer interrupt()
	trained := make(chan error, 1)
	go func() {
		_, err := Train(ctx, parse(t, backend.CPU, small, "train.steps=1000000", "evaluate.every=50", "data.test_samples=50"), opts)
		trained <- err
	}()

	page.Screen(1280, 900, false)
	page.Go(server.URL + dashboard.PagePath + "#edit=" + hub.Key())

	// Everything is drawn, and continues.
	page.Until(`document.querySelector("h2")?.textContent === ` + "`" + name + "`")
	page.Until(`/^Sampling: (fine|trouble)/.test(document.querySelector("#sampling summary").textContent)`)
	page.Eval(`document.getElementById("sampling").open = document.getElementById("machinery").open = true`, nil)
	for _, title := range []string{"Loss", "Held-out NLL", "Mean energy", "Swap acceptance", "Explorer acceptance", "Rungs"} {
		page.Until(`[...document.querySelectorAll(".chart:not([hidden])")].find((c) => c.querySelector("h3").firstChild.textContent === "` + title + `").querySelector(".uplot canvas").width > 0`)
	}
	page.Until(`(() => { // the landscape has dark and bright places, and the walkers are there
		const c = document.querySelector(".landscape"), copy = new OffscreenCanvas(c.width, c.height).getContext("2d", { willReadFrequently: true });
		copy.drawImage(c, 0, 0);
		const p = copy.getImageData(0, 0, c.width, c.height).data;
		let most = 0, least = 255;
		for (let i = 0; i < p.length; i += 4) { most = Math.max(most, p[i]); least = Math.min(least, p[i]); }
		return most > 200 && least < 20 && /^Walkers on 3 rungs/.test([...document.querySelectorAll("canvas")].map((e) => e.ariaLabel).find((l) => /^Walkers/.test(l)));
	})()`)
	page.Eval(`window.before = document.querySelector(".tiles").textContent`, nil)
	page.Until(`document.querySelector(".tiles").textContent !== window.before`)
	page.Keep("-wide-light")

	// By keyboard: to the loss, a value read, zoomed in and out.
	at := `document.activeElement`
	for range 90 {
		page.Press("Tab")
		var there bool
		if page.Eval(at+`.classList.contains("plot")`, &there); there {
			break
		}
	}
	page.Until(at + `.classList.contains("plot") && /^Loss/.test(` + at + `.ariaLabel)`)
	page.Press("ArrowLeft")
	page.Until(`/^step \d/.test(` + at + `.parentElement.querySelector(".head .note").textContent)`)
	page.Press("+")
	page.Until(`[...` + at + `.parentElement.querySelectorAll("button")].some((b) => b.textContent === "all steps" && !b.hidden)`)
	page.Press("0")
	page.Until(`![...` + at + `.parentElement.querySelectorAll("button")].some((b) => b.textContent === "all steps" && !b.hidden)`)

	// On a phone, and in the dark.
	page.Screen(375, 800, true)
	page.Until(`document.documentElement.scrollWidth <= 375 && [...document.querySelectorAll(".uplot")].every((e) => e.offsetWidth <= 375)`)
	page.Until(`getComputedStyle(document.body).backgroundColor === "rgb(21, 23, 29)"`)
	page.Keep("-phone-dark")

	// Two runs in the same charts.
	page.Screen(1280, 900, true)
	page.Until(`document.querySelectorAll("#runs input").length === 2`)
	page.Eval(`document.getElementById("list").open = true; document.querySelector("#runs input:not(:checked)").click()`, nil)
	page.Until(`document.querySelector("h2").textContent === "2 runs" && document.querySelectorAll(".chart:not([hidden]) .uplot").length >= 4`)
	page.Until(`document.querySelectorAll(".results .run").length === 2`)
	page.Keep("-two-dark")
	page.Eval(`document.querySelector("#runs .running a").click()`, nil)
	page.Until(`document.querySelector("h2")?.textContent === ` + "`" + name + "`")

	interrupt()
	if err := <-trained; !errors.Is(err, ErrInterrupted) {
		t.Fatal(err)
	}
	page.Until(`document.querySelector("main .phase").textContent === "interrupted" && /--resume/.test(document.querySelector(".verdict").textContent)`)
	hub.Close()
	page.Until(`document.getElementById("connection").className === "ended"`)

	var images int
	if page.Eval(`document.querySelectorAll("img").length`, &images); images > 0 {
		t.Error("the name of a run became a part of the page")
	}
	home, _ := url.Parse(server.URL)
	if hosts := page.Hosts(); !slices.Equal(hosts, []string{home.Host}) {
		t.Errorf("the page asked %q, want %s alone", hosts, home.Host)
	}
	if problems := page.Problems(); len(problems) > 0 {
		t.Errorf("in the console:\n%s", strings.Join(problems, "\n"))
	}
}

// TestThePageChangesNoBit: watching a run, in one process or on replicas, does not change its bits, and its walkers are shown.
func TestThePageChangesNoBit(t *testing.T) {
	config := func() *experiment.Config { return parse(t, backend.Go, small, "tempering.split=2") }
	unwatched, err := Train(t.Context(), config(), options(filepath.Join(t.TempDir(), "unwatched")))
	if err != nil {
		t.Fatal(err)
	}
	var walk *dashboard.Ladder
	for _, replicas := range []int{1, 2} {
		opts := options(filepath.Join(t.TempDir(), "watched"))
		opts.Page, opts.Replicas = dashboard.NewLive(), replicas
		opts.afterStep = func(step int) {
			if step != 1 {
				return
			}
			if _, err := opts.Page.Watch(t.Context(), PageID(opts.Out)); err != nil {
				t.Error(err)
			}
		}
		watched, err := Train(t.Context(), config(), opts)
		if err != nil {
			t.Fatal(err)
		}
		if watched.Digest != unwatched.Digest {
			t.Errorf("%d replicas: digest %s, and %s unwatched", replicas, watched.Digest, unwatched.Digest)
		}
		look, err := opts.Page.Watch(t.Context(), PageID(opts.Out))
		if err != nil {
			t.Fatal(err)
		}
		u, err := look.Next(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		if len(u.Pictures) == 0 || u.Pictures[0].Landscape == nil || len(u.State.Ladder.Walkers) < 20 || u.State.Phase != "finished" || u.About.Data == nil {
			t.Errorf("%d replicas: %d pictures, %+v", replicas, len(u.Pictures), u.State)
		}
		if walk == nil {
			walk = u.State.Ladder
		}
		if !reflect.DeepEqual(u.State.Ladder.Walkers, walk.Walkers) {
			t.Errorf("%d replicas: another walk than alone", replicas)
		}
	}
}

// TestARunOnTheDiskHasItsSamples: also if the data are in a file, whose path in the run is relative to the run's folder.
func TestARunOnTheDiskHasItsSamples(t *testing.T) {
	dir := t.TempDir()
	table := []byte("a,b,c\n")
	for i := range 60 {
		table = fmt.Appendf(table, "%d,%d,%d\n", i%7, i%5, i%3)
	}
	if err := os.WriteFile(filepath.Join(dir, "table.csv"), table, 0o644); err != nil {
		t.Fatal(err)
	}
	cfg := parse(t, backend.Go, small, "data={dataset: csv, path: "+filepath.Join(dir, "table.csv")+", standardise: true}", "train.patience=0")
	run := filepath.Join(dir, "runs", "table")
	if _, err := Train(t.Context(), cfg, options(run)); err != nil {
		t.Fatal(err)
	}
	look, err := NewGallery(filepath.Join(dir, "runs")).Watch(t.Context(), PageID(run))
	if err != nil {
		t.Fatal(err)
	}
	defer look.Close()
	u, err := look.Next(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	if u.About.Data == nil || !slices.Equal(u.About.Data.Names, []string{"a", "b", "c"}) {
		t.Errorf("data %+v, want the columns a, b, c", u.About.Data)
	}
	if len(u.Pictures) != 1 || len(u.Pictures[0].Samples.Rows) != 64*3 || len(u.Records) != 6 || u.State.Phase != "finished" {
		t.Errorf("%d pictures, %d records, %+v; want a picture of 64 samples and 6 records", len(u.Pictures), len(u.Records), u.State)
	}
}
