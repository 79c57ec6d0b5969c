package server

import (
	"net/http"
	"reflect"

	"github.com/kelvin-ebm/kelvin/internal/coordinator/ledger"
	"github.com/kelvin-ebm/kelvin/internal/evaluate/dashboard"
	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
)

// route describes one operation. The OpenAPI document is made from these.
type route struct {
	method, path string
	scope        ledger.Scope // needed scope of the token; open for none
	replicas     bool         // replicas with a token of scope join may call it too
	where        where
	stream       bool // may take any time
	rechecks     bool // the handler of this stream checks its token again by itself, see [call.guard]
	local        bool // it is about the coordinator that gets the request, so the leader cannot answer instead
	about        string
	query        []parameter
	in, out      reflect.Type   // bodies in JSON; nil for no body, or one with the media type in media
	status       int            // status code of success; 0: 200 with out, otherwise 204
	also         map[int]string // other successful status codes, with their meaning
	inMedia      string         // "": application/json
	outMedia     string
	seen         bool   // a person sees the answer in a browser: errors are pages
	audit        string // name of the action in the audit log; "" if it is not logged
	do           func(*call) (any, error)
}

// open is the scope of operations without a token.
const open ledger.Scope = 0

// where says which coordinator answers a request.
type where int

const (
	here     where = iota // the one that gets the request
	byWish                // depends on the parameter consistency
	onLeader              // the leader
)

// parameter describes a parameter of the query.
type parameter struct{ name, about string }

func body[T any]() reflect.Type { return reflect.TypeFor[T]() }

// preparingPath is the path at which replicas report between two requests for work.
const preparingPath = "/v1/pool/preparing"

// lines is the media type of streams of JSON lines.
const lines = "application/jsonl"

// table lists all operations.
func (s *Server) table() []route {
	const (
		experiment = "/v1/experiments/{name}"
		octets     = "application/octet-stream"
		tar        = "application/x-tar"
		read       = ledger.Read
		operate    = ledger.Operate
		admin      = ledger.Admin
	)
	unchanged := map[int]string{http.StatusNotModified: "If-None-Match has its ETag."}
	scrape := read
	if s.openMetrics {
		scrape = open
	}
	return []route{
		{method: "GET", path: "/v1/experiments", scope: read, where: byWish, out: body[api.List[api.Experiment]](), do: (*call).listExperiments,
			about: "All experiments that the token may see, oldest first."},
		{method: "POST", path: "/v1/experiments", scope: operate, where: onLeader, in: body[api.Submit](), out: body[api.Experiment](), status: http.StatusCreated, audit: "experiment.submit", do: (*call).submit,
			also:  map[int]string{http.StatusOK: "What a dry run would create."},
			about: "Creates an experiment, or only checks it. The same request with the same uid again creates nothing."},
		{method: "GET", path: experiment, scope: read, where: byWish, out: body[api.Experiment](), do: (*call).getExperiment,
			also:  map[int]string{http.StatusNotModified: "It still has the version that If-None-Match names."},
			about: "One experiment with its YAML. Its version is the ETag; If-None-Match is answered by 304."},
		{method: "PATCH", path: experiment, scope: operate, where: onLeader, in: body[api.Patch](), out: body[api.Experiment](), audit: "experiment.change", do: (*call).patchExperiment,
			about: "Changes what the experiment should do, or with set the settings with which it continues. With If-Match the answer is 412 if the version has changed. With serve --owners-only, this and every other change of an experiment is for its owner and admins."},
		{method: "DELETE", path: experiment, scope: operate, where: onLeader, audit: "experiment.delete", do: (*call).deleteExperiment,
			about: "Deletes an experiment in a final phase, with its checkpoints. If-Match as with PATCH."},
		{method: "GET", path: experiment + "/replicas", scope: read, where: byWish, out: body[api.List[api.Replica]](), do: (*call).listReplicas,
			about: "Replicas with a lease, by name."},
		{method: "POST", path: experiment + "/replicas/{replica}/drain", scope: operate, where: onLeader, audit: "replica.drain", do: (*call).drain,
			about: "Asks a replica to leave once its shards are elsewhere."},
		{method: "POST", path: experiment + "/replicas/{replica}/takeover", scope: operate, where: onLeader, audit: "replica.takeover", do: (*call).takeover,
			about: "Ends a replica's lease, so that another process with the same id can take its place at once."},
		{method: "GET", path: experiment + "/shards", scope: read, where: byWish, out: body[api.List[api.Shard]](), do: (*call).listShards,
			about: "All shards, with the replicas that hold them."},
		{method: "GET", path: experiment + "/ladder", scope: read, where: byWish, out: body[api.Ladder](), do: (*call).getLadder,
			about: "The ladder, as the leader last saw it or as the last checkpoint has it."},
		{method: "PUT", path: experiment + "/ladder", scope: operate, where: onLeader, in: body[api.PutLadder](), out: body[api.Experiment](), audit: "experiment.ladder", do: (*call).putLadder,
			about: "Gives a paused experiment another ladder, and puts its last checkpoint on it. If-Match as with PATCH."},
		{method: "GET", path: experiment + "/buffer", scope: read, where: byWish, out: body[api.Buffer](), do: (*call).getBuffer,
			about: "The replay buffer of the last checkpoint."},
		{method: "GET", path: experiment + "/events", scope: read, where: byWish, out: body[api.List[api.Event]](), do: (*call).listEvents,
			about: "What happened, oldest first: losses, leaders, failures requests of people, and the last checkpoints."},
		{method: "GET", path: experiment + "/metrics", scope: read, where: onLeader, stream: true, outMedia: lines, do: (*call).followMetrics,
			about: "Records of the training, one line each, each once, whichever coordinators have led it. The trailer Kelvin-End says that there are no more; an empty line is a sign of life.",
			query: []parameter{{"from", "only records after this step"}, {"tail", "only the last ones, this many at most, and those that follow"}, {"follow", "1: wait for more until the experiment is in a final phase"}}},
		{method: "GET", path: experiment + "/cuts", scope: read, where: byWish, out: body[api.List[api.Cut]](), do: (*call).listCuts,
			about: "The checkpoints: those from before changes, then the last ones, each oldest first, and a refused one last."},
		{method: "GET", path: experiment + "/cuts/{step}", scope: read, where: byWish, out: body[api.Cut](), do: (*call).getCut,
			about: "The checkpoint of a step, or the last one, with what its manifest says."},
		{method: "POST", path: experiment + "/cuts/{step}", scope: operate, where: onLeader, in: body[api.ReplaceCut](), out: body[api.Cut](), audit: "experiment.cut", do: (*call).replaceCut,
			about: "Goes back to a kept checkpoint, or replaces that of this step and all later ones by another. The experiment must be paused. If-Match as with PATCH."},
		{method: "DELETE", path: experiment + "/cuts/{step}", scope: operate, where: onLeader, audit: "experiment.cut.delete", do: (*call).deleteCut,
			about: "Deletes a result or a checkpoint that was kept from before a change. If-Match as with PATCH."},

		{method: "GET", path: "/v1/blobs/{digest}", scope: read, replicas: true, where: here, stream: true, outMedia: octets, do: (*call).getBlob,
			also:  map[int]string{http.StatusPartialContent: "The range that was asked for.", http.StatusNotModified: "If-None-Match names its digest."},
			about: "A blob by its SHA-256. Ranges are understood, HEAD too."},
		{method: "PUT", path: "/v1/blobs/{digest}", scope: operate, where: onLeader, stream: true, inMedia: octets, do: (*call).putBlob,
			about: "Uploads a blob. When the answer comes, most coordinators have it on disk. It is kept for ten minutes even if nothing names it."},
		{method: "PUT", path: "/v1/readers/{reader}", scope: read, where: onLeader, in: body[keptBlobs](), do: (*call).putReader,
			about: "Keeps blobs for 30 seconds, under a name that the client chooses. Otherwise those of a replaced checkpoint are removed within seconds. Repeat it every 3 seconds, since a new leader does not know of it."},
		{method: "DELETE", path: "/v1/readers/{reader}", scope: read, where: onLeader, do: (*call).deleteReader,
			about: "Ends the keeping of a reader's blobs."},

		{method: "GET", path: "/v1/data", scope: read, where: byWish, out: body[api.List[api.DataFile]](), do: (*call).listData,
			about: "Files of data that experiments can name by their hash, without the list of their parts."},
		{method: "GET", path: "/v1/data/{hash}", scope: read, replicas: true, where: byWish, out: body[api.DataFile](), do: (*call).getData,
			about: "A file of data by its SHA-256, with the blobs that are its parts."},
		{method: "PUT", path: "/v1/data/{hash}", scope: operate, where: onLeader, in: body[api.PutDataFile](), out: body[api.DataFile](), do: (*call).putData,
			about: "Adds parts, which were uploaded as blobs, to a file of data. What no experiment names is kept for a day."},

		{method: "GET", path: "/v1/watch", scope: read, where: here, stream: true, outMedia: lines, out: body[api.Change](), do: (*call).watch,
			about: "Changes after a log index, one line each; 0 begins with everything that exists.",
			query: []parameter{{"since", "the index of the last line that was seen"}, {"experiment", "only this one"}}},

		{method: "GET", path: "/v1/members", scope: read, where: byWish, out: body[api.List[api.Member]](), do: (*call).listMembers,
			about: "The coordinators, by name."},
		{method: "POST", path: "/v1/members", scope: admin, where: onLeader, in: body[api.AddMember](), audit: "member.add", do: (*call).addMember,
			about: "Lets a coordinator in, as a non-voter."},
		{method: "DELETE", path: "/v1/members/{member}", scope: admin, where: onLeader, audit: "member.remove", do: (*call).removeMember,
			about: "Takes a coordinator out of the quorum."},
		{method: "POST", path: "/v1/members/{member}/promote", scope: admin, where: onLeader, audit: "member.promote", do: (*call).promoteMember,
			about: "Makes a non-voter a voter."},
		{method: "POST", path: "/v1/members/{member}/lead", scope: admin, where: onLeader, audit: "member.lead", do: (*call).leadMember,
			about: "Hands the leadership to a voter."},

		{method: "GET", path: "/v1/tokens", scope: admin, where: byWish, out: body[api.List[api.Token]](), do: (*call).listTokens,
			about: "All tokens, by name, without their secrets."},
		{method: "POST", path: "/v1/tokens", scope: admin, where: onLeader, in: body[api.CreateToken](), out: body[api.NewToken](), status: http.StatusCreated, audit: "token.create", do: (*call).createToken,
			about: "Makes a token. The answer is the only place where its secret is shown."},
		{method: "POST", path: bootstrapPath, scope: open, where: onLeader, out: body[api.NewToken](), status: http.StatusCreated, audit: "token.bootstrap", do: (*call).bootstrap,
			about: "Gives the first token of scope admin, in exchange for the token that the first leader wrote to its disk, or to a client that answers the header Kelvin-Challenge with a proof that it is the coordinator's user or has the key of its authority. It works until the new token is used."},
		{method: "DELETE", path: "/v1/tokens/{token}", scope: admin, where: onLeader, audit: "token.revoke", do: (*call).revokeToken,
			about: "Revokes a token. Within 30 seconds no coordinator accepts it, its streams have ended, and so have the replicas that joined with it."},

		{method: "GET", path: "/v1/session", scope: read, where: here, out: body[api.Session](), do: (*call).getSession,
			about: "Who the sender is: the name of the token or person, what it allows, and until when."},
		{method: "POST", path: "/v1/session", scope: open, where: here, in: body[api.SessionCode](), out: body[api.NewSession](), status: http.StatusCreated, audit: "session.begin", do: (*call).beginSession,
			about: "Gives a person who has signed in a session, in exchange for the code that `coordinator login` received."},
		{method: "DELETE", path: "/v1/session", scope: open, where: here, audit: "session.end", do: (*call).endSession,
			about: "Signs the browser out."},
		{method: "DELETE", path: "/v1/people/{person}/sessions", scope: admin, where: onLeader, audit: "session.end", do: (*call).signOut,
			about: "Ends all sessions of a person, who can sign in again if the identity provider allows it."},

		{method: "GET", path: "/v1/quotas", scope: read, where: byWish, out: body[api.List[api.Quota]](), do: (*call).listQuotas,
			about: "All quotas, by owner, and what is used of them."},
		{method: "GET", path: "/v1/quotas/{owner}", scope: read, where: byWish, out: body[api.Quota](), do: (*call).getQuota,
			about: "What an owner may use, and uses."},
		{method: "PUT", path: "/v1/quotas/{owner}", scope: admin, where: onLeader, in: body[api.PutQuota](), out: body[api.Quota](), audit: "quota.set", do: (*call).putQuota,
			about: "Sets what an owner may use; all zero removes the quota."},

		{method: "POST", path: "/v1/pool/ask", scope: ledger.Join, where: onLeader, in: body[api.Ask](), out: body[api.Assignment](), do: (*call).ask,
			also:  map[int]string{http.StatusNoContent: "There is nothing yet: ask again."},
			about: "Asks for work for a replica, and waits 20 seconds for it. Up to 256 replicas with the same process and incarnation share a credential, and are one use of a token."},
		{method: "POST", path: preparingPath, scope: ledger.Join, where: onLeader, in: body[api.Preparing](), do: (*call).preparing,
			about: "Says what a replica does that has work and cannot begin yet. An empty text means that it is at work, and renews its credential; status 403 tells it that its token has been revoked. With failed, the replica says why it ends, which becomes an event of the experiment."},
		{method: "GET", path: "/v1/pool", scope: read, where: onLeader, out: body[api.List[api.PoolReplica]](), do: (*call).listPool,
			about: "The replicas that the scheduler knows, by id."},

		{method: "GET", path: "/v1/debug", scope: admin, where: here, local: true, out: body[api.Debug](), do: (*call).debug,
			about: "Settings and last lines of the log of the coordinator that answers, without secrets."},
		{method: "GET", path: "/v1/backup", scope: admin, where: onLeader, stream: true, outMedia: tar, audit: "backup", do: (*call).backup,
			about: "A backup of the cluster: its state and all blobs that the state names. The trailer Kelvin-End says that it is complete.",
			query: []parameter{{"blobs", "0: only the state, for those who fetch the blobs that they lack"}}},
		{method: "POST", path: "/v1/restore", scope: admin, where: onLeader, stream: true, inMedia: tar, out: body[api.Restored](), audit: "restore", do: (*call).restore,
			about: "Restores a backup into an empty cluster. The tokens are then those of the backup.",
			query: []parameter{{"force", "the id of this cluster, if it is not empty: all that is in it is lost"}}},

		{method: "GET", path: dashboard.StreamPath, scope: read, where: onLeader, stream: true, rechecks: true, outMedia: "text/event-stream", do: (*call).live,
			about: "What the live page shows, as server-sent events: the list of experiments, and everything about those that it asks for.",
			query: []parameter{{"run", "name of an experiment to follow; may be given several times"}}},
		{method: "GET", path: dashboard.PagePath, scope: open, where: here, outMedia: "text/html", do: (*call).pageFile, also: unchanged, about: "The live page. It asks for a token, or takes it from its address, after #token=."},
		{method: "GET", path: signInPath, scope: open, where: here, seen: true, status: http.StatusFound, do: (*call).signIn,
			about: "Sends the browser to the identity provider.",
			query: []parameter{{"view", "what the page shows afterwards: its address after #"}, {"port", "of `coordinator login`, which gets a code there"}, {"challenge", "of `coordinator login`"}, {"moved", "1: the browser was sent here by another name of this coordinator"}}},
		{method: "GET", path: signedInPath, scope: open, where: here, seen: true, status: http.StatusFound, audit: "session.begin", do: (*call).signedIn,
			about: "Where the identity provider sends the browser back to.",
			query: []parameter{{"state", "from the provider"}, {"code", "from the provider"}, {"error", "from the provider"}, {"error_description", "from the provider"}}},
		{method: "GET", path: dashboard.PagePath + "/{file}", scope: open, where: here, outMedia: "text/plain", do: (*call).pageFile, also: unchanged, about: "A file of the page."},

		{method: "GET", path: "/livez", scope: open, where: here, outMedia: "text/plain", do: (*call).livez, about: "Whether the process works."},
		{method: "GET", path: "/readyz", scope: open, where: here, outMedia: "text/plain", do: (*call).readyz, about: "Whether it is up to date."},
		{method: "GET", path: "/startupz", scope: open, where: here, outMedia: "text/plain", do: (*call).startupz, about: "Whether it has found a leader since it was started."},
		{method: "GET", path: "/metrics", scope: scrape, where: here, local: true, outMedia: "text/plain", do: (*call).prometheus,
			about: "Numbers for Prometheus, of all experiments. No token is needed where the coordinator was started with --open-metrics."},
		{method: "GET", path: "/version", scope: open, where: here, out: body[api.Build](), do: (*call).build, about: "What runs here."},
		{method: "GET", path: "/openapi.json", scope: open, where: here, outMedia: "application/json", do: (*call).openapi, about: "This document."},
	}
}
