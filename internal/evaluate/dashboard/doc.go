// Package dashboard is the live page, which shows runs during their training in a browser. Its files are embedded in the program.
//
//	hub := dashboard.NewHub(source, evaluate.KeyFigures(), compare)
//	defer hub.Close()
//	fmt.Printf("http://%s/ui#edit=%s\n", listener.Addr(), hub.Key())
//	http.Serve(listener, hub.Handler())
//
// A [Source] provides the runs. The [Hub] asks it twice a second, only for runs with viewers, and encodes new data once; all viewers get
// the same bytes. [Live] is the source for a run of this process. The page computes no figure and no rank: it shows the runs' summaries, and
// the tables of a [Comparer].
package dashboard
