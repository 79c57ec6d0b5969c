package dashboard

import (
	"crypto/sha256"
	"embed"
	"encoding/hex"
	"encoding/json"
	"errors"
	"html/template"
	"io/fs"
	"mime"
	"net"
	"net/http"
	"os"
	"path"
	"path/filepath"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"
)

//go:embed assets
var assets embed.FS

// Paths of the page, whose files are below it, and of its stream, from the root of a server.
const (
	PagePath   = "/ui"
	StreamPath = "/v1/live"
	FilePath   = "/v1/file" // of a run: ?run=ID&name=report.html
	NotePath   = "/v1/note" // gives and receives the note about a run
)

// policy lets the page load only its own files, and run no script inside a text. More sources of connections can be appended.
const policy = "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' data: blob:; base-uri 'none'; form-action 'none'; frame-ancestors 'none'; connect-src 'self'"

// ServeFile answers with a file of the page: "" is the page itself. It needs no token, since the files contain nothing about runs.
// others are the origins from which the page may read its stream too.
func ServeFile(w http.ResponseWriter, r *http.Request, name string, others ...string) bool {
	if name == "" {
		name = "index.html"
	}
	data, err := fs.ReadFile(assets, path.Join("assets", path.Clean("/"+name)))
	if make := made[name]; make != nil {
		data = make()
	} else if err != nil {
		return false
	}
	h := w.Header()
	sum := sha256.Sum256(data)
	tag := `"` + hex.EncodeToString(sum[:8]) + `"`
	h.Set("ETag", tag)
	h.Set("Cache-Control", "no-cache") // checked each time, but only sent again after an upgrade
	sources := ""
	for _, origin := range others {
		sources += " " + origin + StreamPath
	}
	h.Set("Content-Security-Policy", policy+sources)
	h.Set("Referrer-Policy", "no-referrer")
	h.Set("X-Content-Type-Options", "nosniff")
	if r.Header.Get("If-None-Match") == tag {
		w.WriteHeader(http.StatusNotModified)
		return true
	}
	kind := mime.TypeByExtension(path.Ext(name))
	if kind == "" {
		kind = "text/plain; charset=utf-8"
	}
	h.Set("Content-Type", kind)
	_, _ = w.Write(data) // the client may have disconnected
	return true
}

var problem = template.Must(template.New("").Parse(`<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<title>{{.Title}} – Kelvin</title>
<link rel="icon" href="` + PagePath + `/icon.svg" type="image/svg+xml">
<link rel="stylesheet" href="` + PagePath + `/style.css">
</head>
<body>
<header><h1><a href="` + PagePath + `">Kelvin</a></h1></header>
<main><div class="card token"><h2>{{.Title}}</h2><p>{{.Text}}</p>{{with .Next}}<p class="note">{{.}}</p>{{end}}<a class="button" href="` + PagePath + `">Back to Kelvin</a></div></main>
</body>
</html>
`))

// ServeProblem answers a browser that cannot show the page with the reason, and with what the user can do next, which may be "".
func ServeProblem(w http.ResponseWriter, status int, title, text, next string) {
	h := w.Header()
	h.Set("Cache-Control", "no-store")
	h.Set("Content-Security-Policy", policy)
	h.Set("Content-Type", "text/html; charset=utf-8")
	h.Set("Referrer-Policy", "no-referrer")
	h.Set("X-Content-Type-Options", "nosniff")
	w.WriteHeader(status)
	_ = problem.Execute(w, struct{ Title, Text, Next string }{title, capital(text), capital(next)}) // the client may have disconnected
}

func capital(text string) string {
	if text == "" {
		return ""
	}
	first, size := utf8.DecodeRuneInString(text)
	return string(unicode.ToUpper(first)) + text[size:]
}

// Handler serves the page at an address that only this machine can reach. Everything about runs needs [Hub.Key]. Requests for another host
// name are refused, so that a foreign web page cannot read this one through a name of its own (DNS rebinding).
func (h *Hub) Handler() http.Handler {
	mux := http.NewServeMux()
	mux.HandleFunc("GET /{$}", func(w http.ResponseWriter, r *http.Request) { http.Redirect(w, r, PagePath, http.StatusFound) })
	mux.HandleFunc("GET "+PagePath+"/{$}", func(w http.ResponseWriter, r *http.Request) { http.Redirect(w, r, PagePath, http.StatusFound) })
	file := func(w http.ResponseWriter, r *http.Request) {
		if !ServeFile(w, r, r.PathValue("file")) {
			http.NotFound(w, r)
		}
	}
	mux.HandleFunc("GET "+PagePath, file)
	mux.HandleFunc("GET "+PagePath+"/{file}", file)
	mux.HandleFunc("GET "+StreamPath, h.withKey(func(w http.ResponseWriter, r *http.Request) {
		runs := r.URL.Query()["run"]
		w.Header().Set(ticketsHeader, h.tickets(runs))
		if err := h.Stream(w, r, Viewer{Runs: runs, Notes: h.notes}); err != nil {
			refuse(w, err)
		}
	}))
	mux.HandleFunc("GET "+FilePath, h.serveRunFile)
	mux.HandleFunc("GET "+NotePath, h.withKey(h.serveNote))
	mux.HandleFunc("POST "+NotePath, h.withKey(h.takeNote))
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if !loopback(r.Host) {
			http.Error(w, "host "+r.Host+": this page is for this machine alone, want localhost or 127.0.0.1", http.StatusForbidden)
			return
		}
		mux.ServeHTTP(w, r)
	})
}

// runFilePolicy isolates a run's file as if it came from another site: the folder may come from somebody else, and a script in its report
// must neither read this page nor send requests.
const runFilePolicy = "sandbox allow-scripts; default-src 'none'; script-src 'unsafe-inline'; style-src 'unsafe-inline'; img-src data:; font-src data:"

// serveRunFile answers with a file of a run.
func (h *Hub) serveRunFile(w http.ResponseWriter, r *http.Request) {
	if !h.hasKey(r) && !same(r.FormValue("ticket"), h.ticket(r.FormValue("run"))) {
		refuseStranger(w)
		return
	}
	library, is := h.source.(Library)
	err := errNoFiles
	var f *os.File
	if name := r.FormValue("name"); is {
		f, err = library.File(r.Context(), r.FormValue("run"), name)
	}
	if err != nil {
		refuse(w, &failure{http.StatusNotFound, err})
		return
	}
	defer f.Close()
	header := w.Header()
	header.Set("Content-Security-Policy", runFilePolicy)
	header.Set("X-Content-Type-Options", "nosniff")
	header.Set("Cache-Control", "no-cache")
	header.Set("Referrer-Policy", "no-referrer") // the address has a ticket
	name := path.Base(filepath.ToSlash(f.Name()))
	switch path.Ext(name) {
	case ".json", ".jsonl", ".yaml", ".csv", ".fasta", ".txt":
		header.Set("Content-Type", "text/plain; charset=utf-8") // so that the browser shows it
	case ".html", ".png", ".svg", ".gif", ".pdf":
	default:
		header.Set("Content-Type", "application/octet-stream")
		header.Set("Content-Disposition", mime.FormatMediaType("attachment", map[string]string{"filename": name}))
	}
	var at time.Time
	if info, err := f.Stat(); err == nil {
		at = info.ModTime()
	}
	http.ServeContent(w, r, name, at, f)
}

// failure is an error with its HTTP status.
type failure struct {
	status int
	error
}

// refuse answers with an error in the same format as coordinators.
func refuse(w http.ResponseWriter, err error) {
	status := http.StatusInternalServerError
	if f, is := errors.AsType[*failure](err); is {
		status = f.status
	}
	if errors.Is(err, ErrFull) {
		status = http.StatusServiceUnavailable
		w.Header().Set("Retry-After", "10")
	}
	w.Header().Set("Content-Type", "application/json")
	w.WriteHeader(status)
	_ = json.NewEncoder(w).Encode(map[string]any{"error": map[string]string{"message": err.Error()}})
}

func loopback(host string) bool {
	if name, _, err := net.SplitHostPort(host); err == nil {
		host = name
	}
	ip := net.ParseIP(strings.Trim(host, "[]"))
	return strings.EqualFold(host, "localhost") || ip != nil && ip.IsLoopback()
}
