package transport

import (
	"context"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testwait"
)

func TestAConnectionFollowsTheLeader(t *testing.T) {
	lead := func(t *testing.T, s *Server) {
		refuse := func(context.Context, Message) (Message, error) { return Message{}, ErrStale }
		serve(t, dial(t, Options{Server: s, Experiment: experiment}), SubjectsOf(experiment).Heartbeats(), ServeOptions{Handler: refuse})
	}
	follow := func(t *testing.T, first, second *Server) *Conn {
		return dial(t, Options{URL: first.URL() + "," + second.URL(), Experiment: experiment, Ordered: true, FollowLeader: true})
	}
	t.Run("away from a server without a route", func(t *testing.T) {
		t.Parallel()
		apart := startServer(t, ServerOptions{Listen: "127.0.0.1:0"})
		leader := startServer(t, ServerOptions{Listen: "127.0.0.1:0"})
		lead(t, leader)
		c := follow(t, apart, leader)
		testwait.Until(t, "the move", func() bool { return c.ServerID() == leader.nats.ID() })
	})
	t.Run("to the server that it names first", func(t *testing.T) {
		t.Parallel()
		servers := startCluster(t, 2, ServerOptions{}, Cluster{})
		lead(t, servers[1])
		c := follow(t, servers[0], servers[1])
		if err := c.SetServers(servers[1].URL() + "," + servers[0].URL()); err != nil {
			t.Fatal(err)
		}
		testwait.Until(t, "the move", func() bool { return c.ServerID() == servers[1].nats.ID() })
	})
}
