// Package browser drives Chromium in tests of pages, through its debugging pipe: neither a driver nor a library is needed.
//
//	page := browser.Open(t) // skips the test where there is no browser
//	page.Go("http://127.0.0.1:8080/")
//	page.Until(`document.querySelectorAll("canvas").length > 3`)
//	page.Press("Tab")
//	if problems := page.Problems(); len(problems) > 0 { … }
package browser

import (
	"bufio"
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"sync"
	"testing"
	"time"
)

// names of the program, in the order in which they are looked for on PATH.
var names = []string{"chromium", "chromium-browser", "google-chrome", "google-chrome-stable"}

// patience is the longest time that any step may take.
const patience = time.Minute

// Page is a page in a browser. Its methods end the test if something fails.
type Page struct {
	*program
	t       testing.TB
	session string
	width   int // of the window, in pixels
	height  int

	problems []string // program.mu protects these two
	hosts    []string
}

// program is a browser that runs.
type program struct {
	cmd  *exec.Cmd
	out  *os.File
	from *os.File
	gone chan struct{} // closed when the browser has ended

	mu      sync.Mutex
	last    int
	waiting map[int]chan answer
	pages   map[string]*Page // by their sessions
}

type answer struct {
	Result json.RawMessage
	Error  *struct{ Message string }
}

// shared is the browser of all pages under Sharing.
var shared struct {
	on      bool
	dir     string
	program *program // nil before the first page
}

type tests interface{ Run() int }

type sharing struct{ tests }

// Sharing returns tests whose pages share one browser, since each start of it takes half a second of processor time. Every page has a
// context of its own, as a private window has. It is for TestMain, and for tests that run one after the other.
func Sharing(m tests) tests { return sharing{m} }

func (s sharing) Run() int {
	shared.on = true
	defer func() {
		shared.on = false
		if shared.program != nil {
			shared.program.end()
			_ = os.RemoveAll(shared.dir)
		}
	}()
	return s.tests.Run()
}

// Open opens a page, which closes with the test. Without Sharing it has a browser of its own.
func Open(t testing.TB) *Page {
	t.Helper()
	b := shared.program
	if b == nil {
		name, dir := installed(t), ""
		if shared.on {
			var err error
			if dir, err = os.MkdirTemp("", "browser"); err != nil {
				t.Fatal(err)
			}
		} else {
			dir = t.TempDir()
		}
		b = start(t, name, dir)
		if shared.on {
			shared.program, shared.dir = b, dir
		} else {
			t.Cleanup(b.end)
		}
	}
	p := &Page{program: b, t: t}
	var context struct{ BrowserContextID string }
	p.command("", "Target.createBrowserContext", nil, &context)
	t.Cleanup(func() {
		_, _ = b.ask("", "Target.disposeBrowserContext", map[string]any{"browserContextId": context.BrowserContextID})
	})
	var target struct{ TargetID string }
	p.command("", "Target.createTarget", map[string]any{"url": "about:blank", "browserContextId": context.BrowserContextID}, &target)
	var session struct{ SessionID string }
	p.command("", "Target.attachToTarget", map[string]any{"targetId": target.TargetID, "flatten": true}, &session)
	p.session = session.SessionID
	b.mu.Lock()
	b.pages[p.session] = p
	b.mu.Unlock()
	for _, domain := range []string{"Page", "Runtime", "Network", "Log"} {
		p.command(p.session, domain+".enable", nil, nil)
	}
	return p
}

// installed returns the path of a browser, and skips the test if there is none.
func installed(t testing.TB) string {
	t.Helper()
	for _, name := range names {
		if path, err := exec.LookPath(name); err == nil {
			return path
		}
	}
	t.Skipf("no browser: none of %v is on PATH; Debian's package is chromium", names)
	return ""
}

// start starts a browser that keeps its files in a folder, or skips the test if there is none.
func start(t testing.TB, name, dir string) *program {
	t.Helper()
	in, toBrowser, err := os.Pipe()
	if err != nil {
		t.Fatal(err)
	}
	fromBrowser, out, err := os.Pipe()
	if err != nil {
		t.Fatal(err)
	}
	args := []string{"--headless", "--remote-debugging-pipe", "--user-data-dir=" + dir, "--disable-gpu", "--disable-quic", "--no-first-run",
		"--disable-background-networking", "--disable-component-update", "--disable-sync", "--disable-dev-shm-usage", "--hide-scrollbars", "--no-startup-window"}
	if os.Geteuid() == 0 {
		args = append([]string{"--no-sandbox"}, args...) // root cannot start it without this
	}
	cmd := exec.Command(name, args...)
	cmd.ExtraFiles = []*os.File{in, out} // file descriptors 3 and 4, which the browser uses
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	in.Close()
	out.Close()
	b := &program{cmd: cmd, out: toBrowser, from: fromBrowser, gone: make(chan struct{}), waiting: map[int]chan answer{}, pages: map[string]*Page{}}
	go b.read()
	return b
}

// end ends the browser and waits for it.
func (b *program) end() {
	_, _ = b.ask("", "Browser.close", nil)
	b.out.Close()
	<-b.gone
	_ = b.cmd.Wait() // its exit code says nothing about the pages
	b.from.Close()
}

// read handles the messages of the browser until it ends.
func (b *program) read() {
	defer close(b.gone)
	lines := bufio.NewReaderSize(b.from, 1<<16)
	for {
		text, err := lines.ReadBytes(0)
		if err != nil {
			return
		}
		var m struct {
			ID        int
			Method    string
			SessionID string
			Params    json.RawMessage
			answer
		}
		if json.Unmarshal(text[:len(text)-1], &m) != nil {
			continue
		}
		b.mu.Lock()
		if waits := b.waiting[m.ID]; waits != nil {
			delete(b.waiting, m.ID)
			waits <- m.answer
		} else if p := b.pages[m.SessionID]; p != nil {
			p.note(m.Method, m.Params)
		}
		b.mu.Unlock()
	}
}

// note keeps the events that a test may ask about. The caller holds the lock.
func (p *Page) note(method string, params json.RawMessage) {
	var e struct {
		Type             string
		Args             []struct{ Value, Description any }
		ExceptionDetails struct {
			Text      string
			Exception struct{ Description string }
		}
		Entry   struct{ Level, Text, URL string }
		Request struct{ URL string }
	}
	if json.Unmarshal(params, &e) != nil {
		return
	}
	switch {
	case method == "Runtime.consoleAPICalled" && (e.Type == "error" || e.Type == "warning" || e.Type == "assert"):
		p.problems = append(p.problems, fmt.Sprintf("console: %s %v", e.Type, e.Args))
	case method == "Runtime.exceptionThrown":
		p.problems = append(p.problems, e.ExceptionDetails.Text+" "+e.ExceptionDetails.Exception.Description)
	case method == "Log.entryAdded" && (e.Entry.Level == "error" || e.Entry.Level == "warning"):
		p.problems = append(p.problems, e.Entry.Text+" "+e.Entry.URL)
	case method == "Network.requestWillBeSent":
		if u, err := url.Parse(e.Request.URL); err == nil && u.Host != "" && !slices.Contains(p.hosts, u.Host) {
			p.hosts = append(p.hosts, u.Host)
		}
	}
}

func (b *program) ask(session, method string, params any) (json.RawMessage, error) {
	waits := make(chan answer, 1)
	b.mu.Lock()
	b.last++
	id := b.last
	b.waiting[id] = waits
	message := map[string]any{"id": id, "method": method}
	if params != nil {
		message["params"] = params
	}
	if session != "" {
		message["sessionId"] = session
	}
	text, err := json.Marshal(message)
	if err == nil {
		_, err = b.out.Write(append(text, 0))
	}
	b.mu.Unlock()
	if err != nil {
		return nil, err
	}
	select {
	case a := <-waits:
		if a.Error != nil {
			return nil, errors.New(a.Error.Message)
		}
		return a.Result, nil
	case <-b.gone:
		return nil, errors.New("the browser has ended")
	case <-time.After(patience):
		return nil, fmt.Errorf("no answer within %v", patience)
	}
}

// command sends a command of the DevTools protocol: https://chromedevtools.github.io/devtools-protocol/.
func (p *Page) command(session, method string, params, out any) {
	p.t.Helper()
	result, err := p.ask(session, method, params)
	if err == nil && out != nil {
		err = json.Unmarshal(result, out)
	}
	if err != nil {
		p.t.Fatalf("browser: %s: %v", method, err)
	}
}

// Go opens an address.
func (p *Page) Go(address string) {
	p.t.Helper()
	var out struct{ ErrorText string }
	p.command(p.session, "Page.navigate", map[string]any{"url": address}, &out)
	if out.ErrorText != "" {
		p.t.Fatalf("browser: open %s: %s", address, out.ErrorText)
	}
}

// TrustAnyCertificate lets the page open a test's own servers with TLS.
func (p *Page) TrustAnyCertificate() {
	p.t.Helper()
	p.command(p.session, "Security.setIgnoreCertificateErrors", map[string]any{"ignore": true}, nil)
}

// Keep saves a picture of the page under the test's name and an ending, if PAGE_SHOTS names a folder for them. Call Screen first.
func (p *Page) Keep(ending string) {
	p.t.Helper()
	if dir := os.Getenv("PAGE_SHOTS"); dir != "" {
		if err := os.WriteFile(filepath.Join(dir, p.t.Name()+ending+".png"), p.Shot(), 0o644); err != nil {
			p.t.Error(err)
		}
	}
}

// Eval returns the value of an expression; for a promise its result.
func (p *Page) Eval(expression string, out any) {
	p.t.Helper()
	if err := p.eval(expression, out); err != nil {
		p.t.Fatalf("browser: %s: %v", expression, err)
	}
}

func (p *Page) eval(expression string, out any) error {
	var answer struct {
		Result           struct{ Value json.RawMessage }
		ExceptionDetails *struct {
			Text      string
			Exception struct{ Description string }
		}
	}
	text, err := p.ask(p.session, "Runtime.evaluate", map[string]any{"expression": expression, "awaitPromise": true, "returnByValue": true})
	if err == nil {
		err = json.Unmarshal(text, &answer)
	}
	if err != nil {
		return err
	}
	if e := answer.ExceptionDetails; e != nil {
		return fmt.Errorf("%s %s", e.Text, e.Exception.Description)
	}
	if out == nil {
		return nil
	}
	if err := json.Unmarshal(answer.Result.Value, out); err != nil {
		return fmt.Errorf("%w in %s", err, answer.Result.Value)
	}
	return nil
}

// Until waits until an expression is true.
func (p *Page) Until(expression string) {
	p.t.Helper()
	var is bool
	for late := time.Now().Add(patience); !is; {
		// The page itself waits, but only for a while. The browser may go to another page meanwhile, which is an error.
		err := p.eval(`new Promise((done) => {
			const end = performance.now() + 2000;
			const look = () => { let is = false; try { is = Boolean(`+expression+`); } catch {} is || performance.now() > end ? done(is) : setTimeout(look, 20); };
			look();
		})`, &is)
		if !is && time.Now().After(late) {
			var text string
			p.Eval(`document.body.innerText`, &text)
			p.t.Fatalf("browser: not within %v: %s (%v)\nthe page says:\n%s\nproblems: %q", patience, expression, err, text, p.Problems())
		}
	}
}

// Work is time that the processor has spent on the page's own thread: in all, and some of its parts.
type Work struct{ All, Script, Style, Layout time.Duration }

// Since returns the work after an earlier one.
func (w Work) Since(before Work) Work {
	return Work{w.All - before.All, w.Script - before.Script, w.Style - before.Style, w.Layout - before.Layout}
}

// String writes milliseconds.
func (w Work) String() string {
	ms := func(d time.Duration) int64 { return d.Milliseconds() }
	return fmt.Sprintf("%d ms (scripts %d, styles %d, layout %d, the rest is parsing and painting)", ms(w.All), ms(w.Script), ms(w.Style), ms(w.Layout))
}

// Worked returns the work since the page was opened.
func (p *Page) Worked() (w Work) {
	p.t.Helper()
	var out struct {
		Metrics []struct {
			Name  string
			Value float64
		}
	}
	p.command(p.session, "Performance.enable", map[string]string{"timeDomain": "threadTicks"}, nil)
	p.command(p.session, "Performance.getMetrics", nil, &out)
	parts := map[string]*time.Duration{"TaskDuration": &w.All, "ScriptDuration": &w.Script, "RecalcStyleDuration": &w.Style, "LayoutDuration": &w.Layout}
	for _, m := range out.Metrics {
		if d := parts[m.Name]; d != nil {
			*d = time.Duration(m.Value * float64(time.Second))
			delete(parts, m.Name)
		}
	}
	if len(parts) > 0 {
		p.t.Fatalf("browser: %d of its metrics are missing", len(parts))
	}
	return w
}

// Press presses a key, by its name: "Tab", "Enter", "ArrowLeft", "a".
func (p *Page) Press(key string) {
	p.t.Helper()
	codes := map[string]int{"Tab": 9, "Enter": 13, "Escape": 27, " ": 32, "End": 35, "Home": 36, "ArrowLeft": 37, "ArrowUp": 38, "ArrowRight": 39, "ArrowDown": 40}
	down := map[string]any{"type": "keyDown", "key": key, "windowsVirtualKeyCode": codes[key]}
	if len(key) == 1 {
		down["text"] = key
	}
	if key == "Enter" {
		down["text"] = "\r"
	}
	p.command(p.session, "Input.dispatchKeyEvent", down, nil)
	p.command(p.session, "Input.dispatchKeyEvent", map[string]any{"type": "keyUp", "key": key, "windowsVirtualKeyCode": codes[key]}, nil)
}

// Screen sets the size of the window, in CSS pixels, and the scheme that the person prefers.
func (p *Page) Screen(width, height int, dark bool) {
	p.t.Helper()
	scheme := "light"
	if dark {
		scheme = "dark"
	}
	p.width, p.height = width, height
	p.size(height)
	p.command(p.session, "Emulation.setEmulatedMedia", map[string]any{"features": []map[string]string{{"name": "prefers-color-scheme", "value": scheme}}}, nil)
}

func (p *Page) size(height int) {
	p.t.Helper()
	p.command(p.session, "Emulation.setDeviceMetricsOverride", map[string]any{"width": p.width, "height": height, "deviceScaleFactor": 1, "mobile": p.width < 600}, nil)
}

// Shot is a picture of the whole page as PNG, after Screen.
func (p *Page) Shot() []byte {
	p.t.Helper()
	var height int
	p.Eval(`document.documentElement.scrollHeight`, &height)
	p.size(height)
	defer p.size(p.height)
	p.Eval(`new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done)))`, nil) // wait until it is drawn at that size
	var out struct{ Data string }
	p.command(p.session, "Page.captureScreenshot", map[string]any{"format": "png"}, &out)
	data, err := base64.StdEncoding.DecodeString(out.Data)
	if err != nil {
		p.t.Fatal(err)
	}
	return data
}

// Problems returns the errors and warnings in the console so far.
func (p *Page) Problems() []string {
	p.mu.Lock()
	defer p.mu.Unlock()
	return slices.Clone(p.problems)
}

// Hosts returns the host:port of every server from which the page has requested something.
func (p *Page) Hosts() []string {
	p.mu.Lock()
	defer p.mu.Unlock()
	return slices.Clone(p.hosts)
}
