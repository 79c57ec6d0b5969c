// Package recipes decides the defaults of an experiment, in three steps:
//
//	measure    the rows and the network become a plain value, see the package measure
//	classify   the keys and these facts choose one recipe (classify.go)
//	fill       the function of that recipe gives the keys their defaults, from top to bottom (dense.go, table.go, noise.go, …)
//
// The experiment keeps the result as its [experiment.Recipe], which the floors above read:
//
//	config, err := recipes.Load("examples/two-moons.yaml", []string{"train.steps=2000"})
//	if err != nil {
//		return err // a *experiment.Error
//	}
//	fmt.Println(config.Recipe().Name, config.Optimizer.Kind)
//
// What becomes known later, such as a program's own network or the number of replicas, goes through [Revise], which takes the same three
// steps again. The floor may import internal/experiment and all below it.
package recipes
