// Package server has the HTTP interface of a coordinator, and starts all parts of a coordinator.
//
//	err := server.Serve(ctx, server.Config{
//		Consensus: consensus.Config{Name: "a", DataDir: dir, Peer: consensus.Peer{Listen: "127.0.0.1:7000"}},
//		Listen:    "127.0.0.1:8443",
//		NATS:      server.NATS{Listen: "127.0.0.1:4222"},
//		Ready:     func(at server.Reached) { log.Info("ready", "api", at.API) },
//	})
//
// A [Server] implements the interface that package api describes. Every coordinator accepts requests, and forwards those to the leader that
// only the leader can answer. Tokens in the ledger say who may do what. One table has all operations; the OpenAPI document at /openapi.json
// is made from it. The leader's other tasks are [Work]: a scheduler assigns replicas to experiments, and each experiment has a driver,
// which runs the training on its replicas.
package server
