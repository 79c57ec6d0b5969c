package consensus

import (
	"cmp"
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft-wal/types"
	"github.com/kelvin-ebm/kelvin/internal/coordinator/blobs"
)

// Config configures a node.
type Config struct {
	// Name of this coordinator. It must be unique in the cluster and never change.
	Name string
	// DataDir is the folder for the raft log, the snapshots and, unless BlobDir is set, the blobs. Only one node may use it.
	DataDir, BlobDir string

	// Peer is the port for the other coordinators. Without it the node is the only one, and no other node can join.
	Peer Peer
	// TLS protects the peer port. It may only be nil if the port listens on a loopback address, or with Insecure. Then everyone
	// who reaches the port can join, so server.Serve sets it on loopback too.
	TLS *TLS
	// Insecure allows any address without TLS, for networks that are encrypted in another way.
	Insecure bool

	// An empty node starts in one of three ways. If Expect is larger than 1, it waits until this number of empty nodes, which Peers lists,
	// can reach each other; the one with the first name in alphabetical order then creates the cluster. With Join it asks a member of a
	// cluster to add it. Otherwise it creates its own cluster. A node that already has a state ignores these fields.
	Expect int
	Peers  []string // host:port of the peer ports of the expected nodes, with or without its own
	Join   string   // host:port of the peer port of any member
	// Nonvoter prevents a node that has joined from becoming a voter automatically: it follows the log, but does not vote.
	Nonvoter bool

	// Heartbeat is how long a follower waits for a message of the leader, Election how long a candidate waits for votes, and Lease how long
	// a leader continues without a quorum. 0: one second for the first two, half of Heartbeat for Lease; much less without a peer port.
	Heartbeat, Election, Lease time.Duration
	// PromoteAfter is how long a new node must have kept up with the log before it becomes a voter; 0: ten seconds.
	PromoteAfter time.Duration
	// SegmentSize is the number of bytes that the log allocates at a time; 0: 64 MiB, 16 MiB without a peer port.
	SegmentSize int
	// SnapshotThreshold is the number of entries after which the node writes a snapshot and shortens the log. Trailing is how many older
	// entries it keeps for slow followers. 0: 8192 and 10240.
	SnapshotThreshold, Trailing uint64
	// FillDisk lets the node use the whole disk. Without it, the node refuses blobs while there is still space for the log, and does not
	// lead when its disk is nearly full. That is the right choice if there are other nodes.
	FillDisk bool
	// BlobRate is the largest speed of writes to the blob store in bytes per second; 0: its default.
	BlobRate int64

	// API and NATS are the URLs at which clients reach this coordinator. The cluster publishes them to clients.
	API, NATS string
	// Version is the version of the program, which the list of members shows.
	Version string

	Log *slog.Logger // nil: nothing is logged

	hooks hooks
}

// Peer is the port through which coordinators reach each other. The first byte of a connection is 'R' for raft or 'H' for HTTP.
type Peer struct {
	Listen    string // host:port, port 0 for a free one
	Advertise string // host:port for the other nodes, preferably a stable name instead of an IP address; "": the address that it listens on
}

// hooks let tests replace the environment of a node.
type hooks struct {
	dial         dialFunc                        // nil: TCP
	listen       listenFunc                      // nil: TCP
	vfs          types.VFS                       // of the log; nil: the disk
	writeMeta    writeFunc                       // of the file with term and vote; nil: atomic and synced
	blobFS       blobs.FS                        // of the blobs and the probes; nil: the disk
	feature      func() uint32                   // the feature level that the node reports; nil: newest
	readView     func(c Consistency) Consistency // changes the consistency in View
	diskPatience time.Duration                   // 0: default
	grace        time.Duration                   // grace period for blobs; 0: default
}

const (
	walSegment      = 64 << 20
	walSegmentAlone = 16 << 20
)

// withDefaults sets the empty fields to their defaults.
func (c Config) withDefaults() Config {
	timeout, segment := time.Second, walSegment
	if c.alone() {
		timeout, segment = 10*time.Millisecond, walSegmentAlone
	}
	if c.DataDir != "" {
		c.BlobDir = cmp.Or(c.BlobDir, filepath.Join(c.DataDir, "blobs"))
	}
	c.Heartbeat = cmp.Or(c.Heartbeat, timeout)
	c.Election = cmp.Or(c.Election, c.Heartbeat)
	if c.Lease == 0 {
		// A lease starts when an answer arrives, not when the request was sent, so it must end well before a follower gives up.
		if c.Lease = c.Heartbeat; !c.alone() {
			c.Lease /= 2
		}
	}
	c.PromoteAfter = cmp.Or(c.PromoteAfter, 10*time.Second)
	c.SegmentSize = cmp.Or(c.SegmentSize, segment)
	c.SnapshotThreshold = cmp.Or(c.SnapshotThreshold, 8192)
	c.Trailing = cmp.Or(c.Trailing, 10240)
	if c.Log == nil {
		c.Log = slog.New(slog.DiscardHandler)
	}
	if c.hooks.feature == nil {
		c.hooks.feature = func() uint32 { return newest }
	}
	if c.hooks.dial == nil {
		c.hooks.dial = dialTCP
	}
	if c.hooks.listen == nil {
		c.hooks.listen = listenTCP
	}
	c.hooks.diskPatience = cmp.Or(c.hooks.diskPatience, max(diskPatience, 10*c.Heartbeat))
	return c
}

// alone reports whether there is no peer port.
func (c Config) alone() bool { return c.Peer.Listen == "" }

// Validate reports all faults.
func (c Config) Validate() error {
	c = c.withDefaults()
	var errs []error
	wrong := func(format string, v ...any) { errs = append(errs, fmt.Errorf(format, v...)) }
	if !plainName(c.Name) {
		wrong("name: %q, want letters, digits, dots and dashes, at most 63", c.Name)
	}
	if c.DataDir == "" {
		wrong("data dir: empty, want a folder")
	}
	if c.alone() {
		if c.Join != "" || c.Expect > 1 || c.Peer.Advertise != "" {
			wrong("peer port: none, and a cluster of several nodes needs one: set a listen address")
		}
	} else if host, _, err := net.SplitHostPort(c.Peer.Listen); err != nil {
		wrong("peer port: %q, want host:port", c.Peer.Listen)
	} else if ip := net.ParseIP(host); c.TLS == nil && !c.Insecure && host != "localhost" && (ip == nil || !ip.IsLoopback()) {
		wrong("peer port: %q without TLS, want TLS or a loopback address", c.Peer.Listen)
	}
	for _, peer := range append(slices.Clone(c.Peers), c.Peer.Advertise, c.Join) {
		if _, _, err := net.SplitHostPort(peer); peer != "" && err != nil {
			wrong("peer %q, want host:port", peer)
		}
	}
	if c.Expect > 1 && c.Join != "" {
		wrong("expect %d nodes and join %s: set only one of the two", c.Expect, c.Join)
	}
	if c.Expect > 1 && len(c.Peers) < c.Expect-1 {
		wrong("expect %d nodes, and only %d peers are named", c.Expect, len(c.Peers))
	}
	if c.Lease > c.Heartbeat || c.Heartbeat > c.Election {
		wrong("lease %v, heartbeat %v, election %v: none may be longer than the next", c.Lease, c.Heartbeat, c.Election)
	}
	return errors.Join(errs...)
}

// plainName reports whether a name can be used in URLs and file names.
func plainName(s string) bool {
	return s != "" && len(s) <= 63 && s[0] != '.' && !strings.ContainsFunc(s, func(r rune) bool {
		return !(r >= 'a' && r <= 'z' || r >= 'A' && r <= 'Z' || r >= '0' && r <= '9' || r == '.' || r == '-' || r == '_')
	})
}

// TLS holds the certificates of a node and its requirements for those of the others.
type TLS struct {
	// Server is the configuration for incoming connections. It must request and verify client certificates.
	Server *tls.Config
	// Client returns the configuration for one outgoing connection. If ServerName is empty, it is set to the host of the connection.
	Client func() *tls.Config
	// Expires returns when the certificate in this node's file expires; nil: that is unknown.
	Expires func() time.Time
}

// lastMinutes is how long before the end of its certificate a leader transfers its leadership: the clocks of other machines may be some
// minutes fast.
const lastMinutes = 10 * time.Minute

// expires returns when this node's certificate expires; zero without one.
func (n *Node) expires() time.Time {
	if n.cfg.TLS == nil || n.cfg.TLS.Expires == nil {
		return time.Time{}
	}
	return n.cfg.TLS.Expires()
}

// ending reports whether a certificate expires within lastMinutes: after that no node can connect to its owner.
func ending(expires time.Time) bool {
	return !expires.IsZero() && time.Until(expires) <= lastMinutes
}

func (t *TLS) client(address string) *tls.Config {
	c := t.Client()
	if c.ServerName == "" {
		c = c.Clone()
		c.ServerName, _, _ = net.SplitHostPort(address)
	}
	return c
}

// hcLogger returns a logger for the raft libraries. They warn about elections and about peers that do not answer, which the cluster handles
// automatically.
func hcLogger(log *slog.Logger, warn slog.Level) hclog.Logger {
	l := hclog.NewInterceptLogger(&hclog.LoggerOptions{Name: "raft", Level: hclog.Debug, Output: io.Discard})
	l.RegisterSink(logSink{log, warn})
	return l
}

type logSink struct {
	to   *slog.Logger
	warn slog.Level // the level at which their warnings are logged
}

// Accept implements [hclog.SinkAdapter].
func (s logSink) Accept(name string, level hclog.Level, msg string, args ...any) {
	l := slog.LevelDebug
	switch level {
	case hclog.Warn:
		l = s.warn
	case hclog.Error:
		l = slog.LevelWarn
	}
	s.to.Log(context.Background(), l, name+": "+msg, args...)
}
