// Package transport carries the messages between the processes of one experiment over NATS: heartbeats, commands, and large
// data such as states and parameters. DESIGN.md describes the protocol. Nothing is stored here: the coordinator
// stores what must be kept.
//
//	server, err := transport.StartServer(ctx, transport.ServerOptions{})
//	conn, err := transport.Dial(ctx, transport.Options{Server: server, Name: "r0", Experiment: id})
//	blobs, gate := transport.NewBlobServer(), new(transport.Gate)
//	_, err = conn.Serve(subjects.Exchange(r0), transport.ServeOptions{Gate: gate, Brought: keep, Handler: transport.Mux{
//		transport.TypeHeartbeat: renew,                       // answers with a HeartbeatAck
//		transport.TypeGet:       blobs.Handle,
//	}.Handle})
//	gate.Enter(3)
//	answer, err := conn.Request(ctx, subjects.Exchange(r1), transport.Message{Header: header, Payload: beat.Append(nil)})
//	err = blobs.Put(key, states)                                   // kept until it is released
//	conn.Bring(key, states, subjects.Exchange(r1))                 // and brought, if it is small
//	data, err := conn.Pull(ctx, transport.Pull{Subject: subjects.Exchange(r1), Key: key, Max: 1 << 20})
//
// A message is a header of 64 bytes and at most 256 KiB of payload, see [Message]. The receiver pulls larger data in chunks,
// so that a fast sender cannot flood a slow receiver; it asks again for a lost chunk. Smaller data that the receiver will want
// at once are sent in one message.
// Decoders accept any input without panics and without large allocations. Servers can form a [Cluster], and keep every user to
// one experiment, see [ServerOptions].
package transport
