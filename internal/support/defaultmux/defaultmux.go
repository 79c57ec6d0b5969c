// Package defaultmux takes /debug/pprof/ and /debug/vars off [http.DefaultServeMux], where they would show a program's command line and
// memory to all its clients. The NATS server imports the packages that put them there, and cannot be linked without them. So a package that
// imports that server also has
//
//	import _ "github.com/kelvin-ebm/kelvin/internal/support/defaultmux"
//
// All other routes stay. A program that wants the debug routes registers their handlers itself.
package defaultmux

import (
	_ "expvar" // so that it is initialised before this package
	"net/http"
	_ "net/http/pprof" // likewise
	"reflect"
	"slices"
	"strings"
)

func init() { removeDebugRoutes(http.DefaultServeMux) }

// debugPaths are those that net/http/pprof and expvar register.
var debugPaths = []string{"/debug/pprof/", "/debug/pprof/cmdline", "/debug/pprof/profile", "/debug/pprof/symbol", "/debug/pprof/trace", "/debug/vars"}

func isDebug(pattern string) bool {
	return slices.Contains(debugPaths, strings.TrimPrefix(pattern, "GET "))
}

// removeDebugRoutes empties a mux, which has no way to remove one route, and registers the others again. It keeps the mux's address,
// which a server may have already.
func removeDebugRoutes(mux *http.ServeMux) {
	before := new(http.ServeMux)
	reflect.ValueOf(before).Elem().Set(reflect.ValueOf(mux).Elem())
	*mux = http.ServeMux{}
	kept := http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if _, pattern := before.Handler(r); isDebug(pattern) { // below a wider route, such as /
			http.NotFound(w, r)
			return
		}
		before.ServeHTTP(w, r)
	})
	patterns := map[string]bool{}
	collectPatterns(reflect.ValueOf(before), patterns)
	for pattern := range patterns {
		if !isDebug(pattern) {
			mux.Handle(pattern, kept)
		}
	}
}

// collectPatterns finds the patterns in a part of a mux, which has no method that lists them. It does not look into handlers.
func collectPatterns(v reflect.Value, found map[string]bool) {
	switch v.Kind() {
	case reflect.Pointer:
		collectPatterns(v.Elem(), found)
	case reflect.Slice:
		for _, element := range v.Seq2() {
			collectPatterns(element, found)
		}
	case reflect.Map:
		for _, element := range v.Seq2() {
			collectPatterns(element, found)
		}
	case reflect.Struct:
		// The second type is that of GODEBUG=httpmuxgo121=1.
		if field, has := map[string]string{"pattern": "str", "muxEntry": "pattern"}[v.Type().Name()]; has {
			if text := v.FieldByName(field); text.Kind() == reflect.String {
				found[text.String()] = true
			}
			return
		}
		for i := range v.NumField() {
			collectPatterns(v.Field(i), found)
		}
	}
}
