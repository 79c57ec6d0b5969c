package server

import (
	"io"
	"log"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/coordinator/consensus"
	"github.com/kelvin-ebm/kelvin/internal/evaluate/dashboard"
	"github.com/kelvin-ebm/kelvin/internal/testing/browser"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testlength"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testports"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testwait"
	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
)

// An open page finds the next leader without asking for a token again, and says so when its link ends while it shows the table.
func TestThePageFollowsAChangeOfLeader(t *testing.T) {
	testlength.Slow(t)
	page := browser.Open(t)
	all, first := startThree(t)
	leader, next := all[first], all[(first+1)%3]
	admin := leader.admin(t)
	reader := token(t, admin, api.CreateToken{Name: "wall", Scope: api.ScopeRead})
	submit(t, admin, "moons")
	page.Screen(1280, 900, false)
	page.Go(leader.url + "/ui#run=moons&open=machinery&token=" + reader)
	const leads = `document.getElementById("connection").className === "live" && document.querySelector(".phase.leader").closest("tr").querySelector("span").firstChild.data === `
	page.Until(leads + `"` + leader.name + `"`)

	testwait.Until(t, "another leader", func() bool {
		for _, c := range all {
			if c != next && c.node.Leads() {
				_ = c.node.Transfer(t.Context(), next.name) // on a busy machine it may time out
			}
		}
		return next.node.Leads()
	})
	next.work.metrics.add(0) // only the new leader has this record
	page.Until(leads + `"` + next.name + `" && document.querySelector(".uplot") && document.querySelector("h2").textContent === "moons"`)

	submit(t, admin, "later")
	page.Eval(`document.getElementById("table").click()`, nil)
	page.Until(`document.body.classList.contains("whole") && document.querySelectorAll("#runs a").length === 2`)
	if err := admin.RevokeToken(t.Context(), "wall"); err != nil {
		t.Fatal(err)
	}
	page.Until(`document.querySelector("form.token").checkVisibility() && !document.body.innerText.includes("moons")`)
}

const connected = `document.getElementById("connection").className === "live"`

// proxyTo returns a proxy, not yet started, that has a coordinator below a path.
func proxyTo(t *testing.T, address, path string) *httptest.Server {
	target, err := url.Parse(address)
	if err != nil {
		t.Fatal(err)
	}
	proxy := httputil.NewSingleHostReverseProxy(target)
	proxy.Transport, proxy.ErrorLog = &http.Transport{DisableKeepAlives: true}, log.New(io.Discard, "", 0)
	front := httptest.NewUnstartedServer(http.StripPrefix(path, proxy))
	front.Config.ErrorLog = proxy.ErrorLog
	t.Cleanup(func() { cutOff(front) })
	return front
}

// cutOff ends a server as the end of its process does, without waiting for its streams.
func cutOff(s *httptest.Server) {
	_ = s.Config.Close() // It may be closed already.
}

// A page goes on through another coordinator. One that the browser knows by another address cannot, and links to the others.
func TestThePageOutlivesItsCoordinator(t *testing.T) {
	testlength.Slow(t)
	t.Parallel()
	page := browser.Open(t)
	peers := []string{testports.MustFind(t), testports.MustFind(t), testports.MustFind(t)}
	var all []*tested
	var fronts []*httptest.Server
	for i, peer := range peers {
		front := httptest.NewUnstartedServer(nil)
		c := start(t, func(cfg *consensus.Config) {
			cfg.Name, cfg.API, cfg.Heartbeat = string(rune('a'+i)), "http://"+front.Listener.Addr().String(), time.Second
			cfg.Peer.Listen, cfg.Peers, cfg.Expect = peer, peers, 3
		})
		front.Config.Handler = c.handler()
		front.Start()
		t.Cleanup(func() { cutOff(front) })
		all, fronts = append(all, c), append(fronts, front)
	}
	own := leading(t, all)
	secret := all[own].firstToken(t)
	reader := token(t, all[own].admin(t), api.CreateToken{Name: "wall", Scope: api.ScopeRead, Experiments: "moons*"})
	submit(t, all[own].admin(t), "moons")
	testwait.Until(t, "the addresses of all", func() bool {
		return !slices.ContainsFunc(all, func(c *tested) bool { return len(c.listOrigins(t.Context())) < 3 })
	})
	for origin, want := range map[string]string{fronts[(own+1)%3].URL: fronts[(own+1)%3].URL, "http://elsewhere.example": ""} {
		for _, c := range all { // Followers pass the request on.
			if _, _, header := c.call(t, "GET", dashboard.StreamPath+"?run=other", reader, nil, "Origin", origin); strings.Join(header.Values("Access-Control-Allow-Origin"), ",") != want {
				t.Errorf("%s, for a page of %s: %v", c.name, origin, header)
			}
		}
	}
	if _, _, header := all[own].call(t, "GET", dashboard.PagePath, "", nil); strings.Contains(header.Get("Content-Security-Policy"), "http") {
		t.Errorf("the page has the coordinators' addresses under another one: %v", header)
	}

	page.Screen(1280, 500, false)
	tunnel := proxyTo(t, fronts[own].URL, "")
	tunnel.Start()
	page.Go(tunnel.URL + "/ui#run=moons&token=" + reader)
	const shown, stale = ` && document.querySelector("h2").textContent === "moons"`, `document.getElementById("stale")`
	page.Until(connected + shown + ` && ` + stale + `.hidden`)
	cutOff(tunnel)
	page.Until(stale + `.checkVisibility() && ` + stale + `.querySelectorAll("a").length === 3` + shown)
	page.Keep("-stale")
	page.Eval(`setTimeout(() => `+stale+`.querySelector("a[href^='`+fronts[own].URL+`/']").click())`, nil)
	page.Until(`location.href === "` + fronts[own].URL + `/ui#run=moons" && document.querySelector("form.token")`) // No certificate vouches for that address.
	page.Go(fronts[own].URL + "/ui#run=moons&token=" + reader)
	page.Until(connected + shown)

	cutOff(fronts[own])
	if err := all[own].node.Close(); err != nil {
		t.Fatal(err)
	}
	left := slices.Delete(slices.Clone(all), own, own+1)
	page.Until(connected + ` && /through coordinator/.test(document.getElementById("connection").textContent) && ` + stale + `.hidden`)
	submit(t, left[0].client(t, secret), "moons-later")
	page.Until(`document.querySelectorAll("#runs a").length === 2` + shown)
	page.Keep("-detour")
	page.Go("about:blank")
}

func TestThePageWorksThroughTLSAndAProxy(t *testing.T) {
	testlength.Slow(t)
	t.Parallel()
	page := browser.Open(t)
	page.TrustAnyCertificate()
	c, _ := startWithPeople(t, &book{})
	direct := httptest.NewUnstartedServer(c.handler())
	direct.EnableHTTP2, direct.Config.ErrorLog = true, log.New(io.Discard, "", 0)
	below, balancer := proxyTo(t, c.url, "/kelvin"), proxyTo(t, c.url, "")
	for _, s := range []*httptest.Server{direct, below, balancer} {
		s.StartTLS()
	}
	t.Cleanup(func() { cutOff(direct) })
	c.people.Page = balancer.URL

	// A correct token ends the form, also after a wrong one, and in a cluster without experiments.
	enter := func(secret string) {
		page.Until(`document.querySelector("form.token")`)
		page.Eval(`document.getElementById("token").value = "`+secret+`"; document.querySelector("form.token").requestSubmit()`, nil)
	}
	page.Go(direct.URL + "/ui")
	enter("wrong")
	page.Until(`document.querySelectorAll("form.token p").length === 2`)
	enter(c.firstToken(t))
	page.Until(connected + ` && /^No run yet/.test(document.querySelector("main").textContent)`)
	submit(t, c.admin(t), "moons")
	const shown = connected + ` && document.querySelector("h2").textContent === "moons"`
	page.Until(shown)

	page.Go(below.URL + "/kelvin/ui#run=moons&token=" + c.firstToken(t))
	page.Until(`location.pathname === "/kelvin/ui" && ` + shown)

	page.Go(balancer.URL + "/ui#run=moons")
	page.Until(`(() => { const a = document.querySelector("form.token a"); if (a) setTimeout(() => a.click()); return a; })()`)
	page.Until(shown + ` && document.getElementById("connection").textContent.includes("ada@example.org")`)
	submit(t, c.admin(t), "later") // The proxy passes on what happens.
	page.Until(`document.querySelectorAll("#runs a").length === 2`)
	page.Go("about:blank")
}
