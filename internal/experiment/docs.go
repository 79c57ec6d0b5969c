package experiment

import (
	"fmt"
	"slices"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/engine/averaging"
	"github.com/kelvin-ebm/kelvin/internal/engine/learn"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/buffer"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/kinds"
	"github.com/kelvin-ebm/kelvin/pkg/losses"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/samplers"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// keyDoc describes a key for the documentation and the JSON schema.
type keyDoc struct {
	text    string
	follows string   // what its default depends on: keys, or facts of the data and the network
	oneOf   []string // the words that are allowed
	min     any      // smallest number; nil for none
	above   any      // bound that a number must exceed; nil for none
	max     any
	below   any
}

// docs describes every key of Config outside `data` and `model`, whose packages describe their own.
func docs() map[string]keyDoc {
	return map[string]keyDoc{
		"name":    {text: "name of the run and of its folder", follows: "the file's name"},
		"seed":    {text: "seed of all random numbers: the same seed gives exactly the same results on the same backend", min: 0},
		"accept":  {text: "codes of findings that mean a wrong result, for which the work is not to stop: " + strings.Join(advice.ListWrongCodes(), ", ")},
		"network": {text: "a name for the network, under which comparisons list it; runs with one name count as one network, also if their files differ, as with the first weights of each seed"},

		"data":         {text: "the data to learn; each dataset has its own keys"},
		"data.dataset": {text: "a toy distribution, or the format of a file; left out, it is detected from the content of data.path", oneOf: namesOf("data")},

		"model":      {text: "the energy E(x) = f(x), or f(x) − log q(x) with a base q that is fitted to the data; p(x) ∝ exp(−E(x))"},
		"model.kind": {text: "a network, or an analytic energy", oneOf: namesOf("model")},
		"model.base": {text: "flat: E = f where the rows are, with a wall beyond them; student: the same, plus the energy of one Student distribution of the rows; student_mixture: or of a large mixture of them; gaussian, mixture: E = f − log q with q fitted to the data; sites: the same with independent sites; none: E = f; auto: with data.context, gaussian or mixture", follows: "data.dataset, data.context, model.kind, tempering.path and tempering.rungs", oneOf: models.Bases()},

		"loss":      {text: "the training objective; each kind has its own keys"},
		"loss.kind": {text: "the objective that is minimised", oneOf: losses.KindNames()},
		"loss.energy_penalty": {text: "weight of mean f² over the data, and over the negatives if there are any, which keeps energies near zero; for a vector field, of the energy that it represents",
			follows: "loss.kind and loss.compat", min: 0},
		"loss.gradient_penalty": {text: "weight of mean ‖∇E‖² over the data; of mean ‖f‖² for a field f", min: 0},
		"loss.l1":               {text: "weight of Σ|w| over the couplings w of a model: J of pairwise, W of rbm", min: 0},
		"loss.l2":               {text: "weight of ½Σw² over the couplings w of a model: J of pairwise, W of rbm; fields and biases stay free; auto, for a pairwise model of an alignment: 0.2·(columns − 1)/(effective number of rows), at most 0.5", min: 0},
		"loss.data_noise":       {text: "standard deviation of Gaussian noise added to the training rows, or auto: 0 or more, chosen with held-out rows by four trials, each as long as the training", min: 0},
		"loss.label_dropout":    {text: "share of the rows whose label is hidden from the model", min: 0, max: 1},
		"loss.compat":           {text: "torchebm: do the same as TorchEBM 0.8.9 where Kelvin differs on purpose, for comparisons", oneOf: losses.Compats},

		"sampler":           {text: "the Markov chain that explores a rung between two rounds of swaps, or the flow that samples a field"},
		"sampler.kind":      {text: "how states move", follows: "model.kind and loss.kind", oneOf: samplers.KindNames()},
		"sampler.steps":     {text: "chain steps in a scan; for a flow, steps from noise to data", follows: "sampler.kind", min: 1},
		"sampler.step_size": {text: "ε of the target rung, a number or a schedule over training steps; hotter rungs use larger steps; on the path noise in units of each rung's σ²", follows: "sampler.kind"},

		"tempering":                 {text: "the ladder of inverse temperatures β, from the reference at rung 0 to the model at β = 1"},
		"tempering.rungs":           {text: "number of rungs, including both ends; 1 = no tempering", follows: "loss.kind, tempering.reference and the recipe", min: 1},
		"tempering.chains":          {text: "parallel ladders, each with a chain on every rung; also the number of negatives in a step", follows: "train.batch", min: 1},
		"tempering.scans":           {text: "scans in a training step; each explores and then swaps", min: 1},
		"tempering.ladder":          {text: "spacing of β: adaptive aims at equal rejection rates for all pairs; cubic is (j/N)³; geometric needs path: power; fixed needs betas", oneOf: tempering.Ladders},
		"tempering.betas":           {text: "β of every rung, hottest first, the last 1: a fixed ladder, or the start of an adaptive one"},
		"tempering.path":            {text: "linear: from a Gaussian reference, from which rung 0 is drawn at every scan, to exp(−E); power: exp(−βE); trajectory: as linear, along earlier states of the model instead of temperatures; noise: the rungs are the data with less and less Gaussian noise", oneOf: tempering.Paths},
		"tempering.sigma_min":       {text: "path noise and model.kind: experts: standard deviation of the noise that the model keeps, as a share of the range of the data; on the path noise by the spectrum for photographs, 0.1 or 0.2 for other images, else 0.01", above: 0},
		"tempering.sigma_max":       {text: "path noise: the same for the reference; √dim/3.5, at least 2", above: 0},
		"tempering.transform":       {text: "path noise and model.kind: experts: auto gives each channel of images its own scale, and a skewed one a logarithm, if they need it; or none. It is auto for images that need it and a built-in network"},
		"tempering.last_step":       {text: "path noise and model.kind: experts: draw makes a sample a draw of the clean image given its state, which keeps the fine structure; mean takes the mean, which is smoother. It is draw with a covariance or a scale mixture, else mean"},
		"tempering.covariance":      {text: "path noise: the axes along which swaps, local steps and built-in energies work: full for the principal axes of the data (up to 4,096 numbers), separable for products of axes of the rows and of the columns of images, none for pixels. Photographs get one of the first two"},
		"tempering.no_swaps":        {text: "path noise: train with persistent chains that never swap, as a control; samples and log Z still use swaps"},
		"tempering.freeze_at":       {text: "share of rejected swaps between the model and the last earlier one from which the model becomes a rung too; 0.5 under path: trajectory, and not read under the others", above: 0, below: 1},
		"tempering.beta_min":        {text: "β of the hottest rung on the power path, in (0, 1)", above: 0, below: 1},
		"tempering.reference":       {text: "gaussian: fitted to the data once; variational: fitted to the target rung again and again, after longer and longer times; mixture: a Gaussian mixture that is fitted to the rows; with data.context a mixture density network of y", oneOf: tempering.References},
		"tempering.schedule":        {text: "pairs that swap in a scan: deo, even and odd ones in turn; seo, even or odd ones at random; windowed, the same ones for several scans, with at most one swap per pair", oneOf: tempering.Schedules},
		"tempering.window":          {text: "windowed: number of scans with the same pairs; 0 chooses it from the rejection rates", min: 0},
		"tempering.exchange":        {text: "what an accepted swap moves: states between rows, or β and step sizes", oneOf: tempering.Exchanges},
		"tempering.placement":       {text: "content of a shard, the part of a training that one replica computes: ladder, all rungs of some ladders; rung, one rung", oneOf: tempering.Placements},
		"tempering.split":           {text: "number of parts into which the ladders of a group are divided; each part is a shard, or with placement: rung a shard for each rung; a divisor of chains; --replicas chooses it for a new run that sets no shards", min: 1},
		"tempering.gradient_on":     {text: "shards that compute the gradient of a step: cold, only the one that makes the optimizer steps; all, each for a part of the batch and of the negatives", follows: "tempering.placement and tempering.split", oneOf: tempering.Learners},
		"tempering.virtual_swaps":   {text: "use both states of a pair as negatives, weighted by the probability of their swap: the same mean with less variance"},
		"tempering.adapt_every":     {text: "training steps between two changes of the ladder and the step sizes", min: 1},
		"tempering.reference_scale": {text: "width of the Gaussian base and reference, or of the first defensive component of a mixture, in standard deviations of the training data", follows: "model.base, the network and the rows", above: 0},

		"buffer":        {text: "the replay buffer: columns of chain states that are kept from step to step"},
		"buffer.size":   {text: "number of columns, at least tempering.chains and a multiple of tempering.split, since each shard has an equal part; with data.context, the largest number of rows that keep a ladder at a time", follows: "tempering.chains, loss.compat and data.context", min: 1},
		"buffer.reinit": {text: "share of the drawn columns that start again from new states, in [0, 1]", follows: "loss.kind", min: 0, max: 1},
		"buffer.point":  {text: "coordinates at which every chain starts with init: point"},
		"buffer.range":  {text: "[lo, hi] of every coordinate with init: uniform; by default the sampler's clamp or box, else [−1, 1]"},
		"buffer.init":   {text: "first states: reference, from the Gaussian reference; normal, from N(0, I); data, at rows of the data (on a ladder only those of the target rung; with a flat base or a domain all, and those of the evaluation too); point, all at one point; uniform, in buffer.range", follows: "tempering.path, tempering.rungs and model.base", oneOf: buffer.Inits},
		"buffer.file":   {text: "npz file of `coordinator buffer export`, whose states the chains of a new training start at, converted to the model's units. Its rungs are taken from the target downwards, and its columns are repeated if there are too few; init gives the other rungs and later restarts. It is stored with the experiment"},
		"buffer.warmup": {text: "chain steps before the training starts", follows: "loss.compat", min: 0},

		"optimizer":      {text: "how gradients change the parameters"},
		"optimizer.kind": {text: "the update rule; soap is adamw in the eigenbases of each matrix of weights, along sides of up to 256", oneOf: learn.OptimizerKinds},
		"optimizer.lr": {text: "learning rate: a number or a schedule over training steps. A rate that falls ends much better than a constant one",
			follows: "the loss, the model, its weights, the rows and the domain"},
		"optimizer.beta1":        {text: "adam, adamw, soap: decay of the mean of the gradient", follows: "loss.kind", min: 0, below: 1},
		"optimizer.beta2":        {text: "adam, adamw, soap: decay of the mean of its square", min: 0, below: 1},
		"optimizer.epsilon":      {text: "adam, adamw, soap: added to the root of that mean", above: 0},
		"optimizer.momentum":     {text: "sgd: decay of the velocity", min: 0, below: 1},
		"optimizer.weight_decay": {text: "adamw, soap: decoupled from the gradient; adam, sgd: added to it; auto, for an MLP with base: mixture: 0 for up to three columns, else 0.2, less with more than 20,000 rows. Under train.whiten, weights without a gradient do not decay", follows: "optimizer.kind and the recipe", min: 0},
		"optimizer.clip_norm":    {text: "largest norm of the gradient; 0 = no limit", min: 0},
		"optimizer.clip_value":   {text: "largest element of the gradient; 0 = no limit", min: 0},
		"optimizer.ema":          {text: "decay of an average of the parameters, which the evaluation uses; 0 = none", min: 0, below: 1},
		"optimizer.cooldown":     {text: "two steps between which a factor on the learning rate falls in a straight line from 1 to 0; the training ends at the second. A run with train.max_time writes them into its stored experiment, which then repeats it bit for bit"},
		"optimizer.centre":       {text: "for sgd and a pairwise model: take the gradient as if the couplings multiplied the differences from the frequencies of the data, which allows a larger rate", follows: "data.dataset and model.kind"},
		"optimizer.max_kl":       {text: "largest change of the model's distribution in a step, in nats; a longer step is shortened; 0 = no bound", follows: "tempering.path", min: 0},
		"optimizer.min_drift_ess": {text: "lower the learning rate if the chains of a ladder fall behind the model, until this effective share of them (drift_ess in the metrics) still counts after a step; 0 = never",
			follows: "loss.kind and tempering.rungs", min: 0, below: 1},
		"optimizer.drift_horizon": {text: "chains that decorrelate in fewer steps than this may drift as many times further than min_drift_ess allows, so that the rate recovers when they mix; 0 = no allowance",
			follows: "optimizer.min_drift_ess", min: 0},

		"train":                {text: "length of the training, and what is saved during it"},
		"train.correct_shares": {text: "for a Potts model of an alignment: after the last step, change the fields until subfamilies between which chains do not pass have the shares of the data", follows: "data.dataset, model.kind and train.steps"},
		"train.steps":          {text: "optimizer steps; alternative: epochs", min: 1},
		"train.epochs":         {text: "passes over the training rows; alternative: steps", min: 1},
		"train.max_time":       {text: "seconds, or a duration such as 2h, after which the training ends with a cooldown of its rate; waiting, suspensions, repeated steps and the final evaluation do not count. It replaces the default of train.steps, except on the path noise and for a Potts model; with steps or epochs, the first limit ends the training; 0 = no limit", min: 0},
		"train.batch":          {text: "training rows in a step; all: every step uses all rows", min: 1},
		"train.split":          {text: "shards of a loss without chains: equal parts of the rows of a step, for up to as many replicas; a divisor of batch; --replicas chooses it for a new run that sets no shards", min: 1},
		"train.cut_every":      {text: "seconds, or a duration such as 2m, between checkpoints, from which an interrupted run continues; 0 = only at the end and on Ctrl-C", min: 0},
		"train.log_every":      {text: "steps between metric records", min: 1},
		"train.frames":         {text: "number of saved pictures of the energy landscape, for the GIF; 0 = none", min: 0, max: 1000},

		"train.params":   {text: "safetensors file with the first weights, such as model.safetensors of an earlier run, whose base and scaling are then kept; unlike --params of train, it is stored with the experiment"},
		"train.metadata": {text: "JSON file that is stored with the experiment and in its run's folder, for other programs; the Python package keeps the dtypes of a frame in it"},

		"train.trajectory_bytes": {text: "limit in bytes, such as 4e9, for the earlier models that are kept for --path trajectory; 0 = keep none; by default 7.5e8, or 64 MiB on a cluster", min: 0},

		"train.chain_steps": {text: "chain steps in a scan of the training, while samples and the evaluation keep sampler.steps; 0 = sampler.steps", min: 0},
		"train.max_scans":   {text: "while the chains lag behind the model, a step makes more scans than tempering.scans, up to this number, before the learning rate is lowered; 0 = never more", follows: "train.chain_steps", min: 0},
		"train.keep_latest": {text: "train.patience keeps the latest weights that do not overfit, in place of those with the best measured likelihood, whose log Z may have been too low. On noise levels it checks only the contrastive phase"},
		"train.all_steps":   {text: "train.patience only chooses the weights, and does not end the training; checks become rarer once it is used up"},
		"train.whiten":      {text: "the dense layers that read the states are trained in whitened coordinates, or the first kernel of a network of images in standardised ones, and the wall of model.base: flat follows the covariance of the rows. The weights stay in the units of the rows. In a stored run without this key, model.base: mixture whitens the input of the network instead"},

		"train.warm_base":     {text: "what the warm start of a dense network does with the earlier model's base. keep: the training begins at that network and base, while a blend gets the mixture of the new rows; refit: base and scaling are those of a cold start; auto: refit if a mixture of the new rows is clearly better than that model. The run stores its choice", follows: "the earlier model", oneOf: warmBases()},
		"train.score_prior":   {text: "strength of the prior that pulls the gradient of the energy towards that of the mixture of the rows, strongly where they nearly agree and weakly elsewhere. In a second phase, which only the default optimizer.lr has, it keeps a twentieth of its pull at the rows; 0 = none", follows: "the weights and the rows", min: 0},
		"train.search_points": {text: "points that descend the energy between the rows and the wall in every step; spurious minima that they find are raised; 0 = none", follows: "the network and model.base", min: 0},

		"train.patience": {text: "stop after this many measurements (evaluate.every) without a better likelihood of held-out rows, or loss for a field, and keep the best weights, which can be the initial ones; a likelihood with an unreliable log Z counts only with evaluate.check_scans; 0 = train to the end. A network with weight decay that adds less than 0.02 nats to a table's mixture is given up at the second measurement, from step 250 on, or at the first if it does harm, from step 125 on; in a conditional model from step 500 on. One that adds 0.05 nats and stays level goes on", min: 0},

		"averaging":          {text: "groups of chains that train in parallel, each with its own parameters, which are averaged regularly"},
		"averaging.groups":   {text: "number of groups, each with tempering.chains ladders and train.batch rows in a step", min: 1},
		"averaging.every":    {text: "training steps between two averaging rounds; 1 with outer: sync", follows: "averaging.outer", min: 1},
		"averaging.outer":    {text: "mean: mean of the parameters; nesterov: momentum on the mean change of the groups (DiLoCo); sync: mean of the gradients at every step. With more groups and fewer steps, mean and sync need a larger optimizer.lr", oneOf: averaging.Outers},
		"averaging.lr":       {text: "nesterov: learning rate of the outer step", follows: "averaging.outer", above: 0},
		"averaging.momentum": {text: "nesterov: momentum of the outer step; chains cannot follow the jumps that it causes", follows: "averaging.outer", min: 0, below: 1},
		"averaging.format":   {text: "number format for sending vectors: 4, 2 or about 1 byte per element, the last with error feedback unless outer is sync", oneOf: averaging.Formats},

		"averaging.round_gradients": {text: "sync: the sum of each group and the mean of the groups are rounded to averaging.format; stored runs without this key send float32", follows: "averaging.format"},
		"averaging.delay":           {text: "sync: each gradient is applied one step later, and travels while the next is computed; the same fit then takes more steps"},

		"evaluate":             {text: "how the trained model is compared with the test set"},
		"evaluate.samples":     {text: "model samples for MMD, sliced Wasserstein distance and mode coverage", min: 2},
		"evaluate.scans":       {text: "scans of new chains before their states count as samples; a ladder adapts during these; for a short-run model, 200 means at most the mean age of the chains in its training", min: 1},
		"evaluate.measure":     {text: "scans of a ladder that measure log Z, for the likelihood in any dimension, or up to four times as many if that makes it reliable; for bits and categories there are 8 ladders, which make up to 48 times as many; 0 = no log Z unless samples need a ladder", min: 0},
		"evaluate.every":       {text: "training steps between two measurements of the test likelihood, or of the held-out loss of a field; 0 = none during the training", min: 0},
		"evaluate.check_scans": {text: "scans that adapt a ladder, and as many that measure log Z, for a likelihood during the training, which train.patience then takes even if it is in doubt; 0 = scans and measure", follows: "train.patience", min: 0},
		"evaluate.projections": {text: "directions of the sliced Wasserstein distance", min: 1},
		"evaluate.ladders":     {text: "ladders of the checks, the evaluation and samplings; 0 = tempering.chains", min: 0},
		"evaluate.budget": {text: "largest work of the evaluation as a share of the training's, both in gradients: scans and measure shrink to fit, unless the evaluation takes only seconds; 0 = no limit",
			follows: "evaluate.scans and evaluate.measure", min: 0},
		"evaluate.figures": {text: "draw figures at the end; without them report.html has only numbers, and a run ends some seconds earlier"},

		"backend":              {text: "the library that computes; `backend: auto` is short for {kind: auto}"},
		"backend.kind":         {text: "auto uses the fastest one that works: XLA on CUDA, XLA on the CPU, pure Go; the default network of a table with categories gets go", oneOf: backend.Kinds()},
		"backend.chains":       {text: "where Markov chains, descents and flows are computed: go, or same, where everything else is; auto uses go if kind is auto and selects XLA on the CPU, unless XLA saves more time than it needs to compile", oneOf: backend.ChainKinds()},
		"backend.precision":    {text: "of the factors in the hidden layers of a training on a GPU: tensor cores round them to 11 bits with tf32, and to 8 with bf16; layers that read states, the reference, changes of coordinates, weights, sums and the whole evaluation are float32", follows: "the data and model.kind", oneOf: backend.Precisions()},
		"backend.convolutions": {text: "how a GPU computes convolutions: xla if not set, which calls cuDNN; patches are matrix products, and take more than three times the memory", oneOf: backend.ConvolutionKinds()},
		"backend.threads":      {text: "threads on the CPU for each shard; a new training on one machine gets more for a large network, up to its share of the cores. With XLA, another number gives slightly different results", min: 1, max: 1024},
	}
}

// doc describes a key. If several kinds share the key, it describes the meaning for the kind in c.
func (c *Config) doc(path string, d keyDoc) string {
	text := d.text
	if section, key, ok := cutSection(path); ok && text == "" {
		kind := map[string]string{"data": c.Data.Dataset, "model": c.Model.Kind, "loss": c.Loss.Kind, "sampler": c.Sampler.Kind}[section]
		for _, use := range keyUses(section, key) {
			if slices.Contains(use.kinds, kind) {
				text = use.doc
			}
		}
	}
	if len(d.oneOf) > 0 {
		text += " (" + strings.Join(d.oneOf, ", ") + ")"
	}
	return text
}

// use is one meaning of a key that several kinds share.
type use struct {
	doc   string
	kinds []string
}

func addUse(uses []use, doc, kind string) []use {
	for i := range uses {
		if uses[i].doc == doc {
			uses[i].kinds = append(uses[i].kinds, kind)
			return uses
		}
	}
	return append(uses, use{doc, []string{kind}})
}

// keyUses returns the meanings of a key in a section whose kinds have tables.
func keyUses(section, key string) (uses []use) {
	for _, k := range kindsOf(section) {
		for _, p := range k.Params {
			if p.Key == key {
				uses = addUse(uses, p.Doc, k.Name)
			}
		}
	}
	return uses
}

// kindsOf returns the kinds of a section if its package has a table of them, else none.
func kindsOf(section string) []kinds.Description {
	switch section {
	case "data":
		return described(datasets.Kinds())
	case "model":
		return described(models.Kinds())
	case "loss":
		return described(losses.Kinds())
	case "sampler":
		return described(samplers.Kinds())
	}
	return nil
}

func described[K kinds.Kind](rows []K) (out []kinds.Description) {
	for _, k := range rows {
		out = append(out, k.Describe())
	}
	return out
}

// namesOf returns the names of the kinds of a section.
func namesOf(section string) (names []string) {
	for _, k := range kindsOf(section) {
		names = append(names, k.Name)
	}
	return names
}

// describe returns the text of a key for the schema, which covers all kinds.
func describe(uses []use, all int) string {
	var parts []string
	for _, u := range uses {
		if len(u.kinds) == all {
			return u.doc
		}
		parts = append(parts, fmt.Sprintf("%s: %s", strings.Join(u.kinds, ", "), u.doc))
	}
	return strings.Join(parts, "; ")
}
