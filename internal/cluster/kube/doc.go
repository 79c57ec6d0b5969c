// Package kube runs the replicas of an experiment on Kubernetes: it creates their Job on a cluster, changes its size, suspends it during a
// pause, and explains why pods do not run. The main types are [Replicas], from which a Job is made, and [Client].
//
//	job, err := kube.NewJob(kube.Replicas{
//		Experiment: "digits", Namespace: "kelvin", Replicas: 8, Standbys: 1,
//		Image: "ghcr.io/kelvin-ebm/kelvin:0.1.0-cuda13", GPU: true,
//		Coordinators: []string{"https://kelvin.kelvin.svc:8443"}, Secret: "kelvin-join",
//		CPU: "2", Memory: "8Gi",
//	})
//	client, err := kube.Open(kube.Access{}) // as kubectl does: a kubeconfig, or the pod that this runs in
//	err = client.Apply(ctx, job, kube.Really)
//	err = client.Scale(ctx, job, 5)
//	seen, err := client.Look(ctx, "digits")
//	for _, f := range seen.Findings { … }
//
// Index i of the Job is always the replica <experiment>-i, whatever pod it runs in. A replica stores nothing: if its pod ends, another one
// with the same index replaces it, and the training continues from the last cut. From client-go, only the part that finds a cluster and
// authenticates is used; requests are HTTP with JSON. Errors of a cluster are *[api.Error].
package kube
