# Every key of an experiment file, with its default. A key that is null here has no value unless you give one.
# Only `problem.data` (or `problem.command`) is required.
# The values are those of a table on a graph. Comments give the defaults of `purpose: paper`; see docs/reference/defaults.md.
# Unknown keys are errors. `--set key.path=value` overrides a key from the command line.
# A section with a short form may be one word: `method: dadao` is `method: { name: dadao }`.
# `gossip list --keys` wrote this file.

name: null                  # the name of the run; default: the file's name without .yaml. Output goes to runs/<name>
purpose: predictions        # chooses the defaults (docs/reference/defaults.md): for a model of new rows, for R's estimates, or for the objective
                            #   exactly as written. Formulas, cox and newton without a penalty imply estimates; synthetic problems and programs imply
                            #   paper: predictions | estimates | paper
seed: 1                     # the seed of random graphs, splits, minibatches and clocks
folder: .                   # the base of relative paths in this file, itself relative to this file
plugins: null               # files that add methods, losses and other choices: .NET libraries (.dll) or C# files (.cs), which run with your rights
                            #   (docs/how-to/plug-ins.md)

method:                     # the method: on a graph (docs/methods), with a server (docs/how-to/federated.md) or online (docs/how-to/online.md).
                            #   Networks without one have other defaults, also for graph, batch and bits (docs/how-to/neural-networks.md). A list of
                            #   online learners compares them on one live stream
  name: dadao               # a2cid2 | accelerated-gossip | ad-psgd | adagrad | ader | adom-plus | allreduce-gd | allreduce-nesterov | async-fedavg |
                            #   bo-rep | cbo | chebyshev-gossip | choco | continuized | d-sgd | dadao | dgd | extra | fedavg | fedbuff | fedfix |
                            #   finite-differences | funbat | fzoos | gossip | gradient-tracking | lbfgs | lead | lv-hba | msda | multitask-bandits |
                            #   newton | nids | oftl | ogd | optimistic-ftrl | peers | relu-admm | sea-ensemble | sea-omd
  step-size: null           # a2cid2, ad-psgd: the step size; default 1/(2L), less for small batches (docs/methods/minibatches.md) | for an online
                            #   learner: a constant step size instead of the method's own | allreduce-gd, allreduce-nesterov, lead, nids: the step
                            #   size; default 1/L | choco: the step size; default 1/(2L) | d-sgd: the step size; default (1 − momentum)/(2L); 0 only
                            #   averages | dgd, extra: the step size; default (1 + λ_min(W))/(2L) | finite-differences: η; default 1/(steps·L), less
                            #   with random directions | fzoos: η; default 1/(2·steps·L), and then no step is longer than length | gradient-tracking:
                            #   the step size; default (1 + λ_min(W))²/(8L) | peers: the learning rate of AdamW; default 0.001
  decay: null               # a2cid2, ad-psgd, allreduce-gd, choco, d-sgd, dgd, peers: the last fraction of stop.time, in which the step size falls to
                            #   zero: 1 for convex losses, 0.25 for networks
  warm-up: null             # a2cid2, ad-psgd, allreduce-gd, choco, d-sgd, dgd, peers: the first fraction of stop.time, in which the step size rises
                            #   from zero
  shape:                    # a2cid2, ad-psgd, allreduce-gd, choco, d-sgd, dgd, peers: the course of the step size over stop.time, instead of decay
                            #   and warm-up
    kind: null              # refined
    norms: null             # refined: the metrics.csv of a run with record.measures: [gradient-norm], or any table with a column gradient_norm
                            #   (required)
    power: null             # refined: weights are the norms to minus this power: 2 for sgd, 1 for adam; default 2
    smoothing: null         # refined: the width of the running median of the norms, as a fraction of the run; default 0.1
  memory: null              # ad-psgd: nodes remember their drift and reach the exact optimum, with the same bytes; measured, not proven; default
                            #   false
  kappa: null               # ad-psgd: (memory: true) how fast the memory learns; default 1/(step-size (4 chi2 + 1)), half of the stable limit
  outer:                    # ad-psgd: a further step after every exchange; default: none
    kind: null              # nesterov
    step-size: null         # nesterov: the factor of the outer step; default 0.3
    beta: null              # nesterov: the decay of the direction per exchange; default 0.9
  # for an online learner:
  curvature: null           # the curvature of the losses: convex | strongly-convex (sea-omd, oftl, ogd) | exp-concave (sea-omd)
  domain:                   # the feasible set; default a ball of radius 1, but all space for sea-omd on a file or a live stream
    kind: null              # all | ball | box | ellipsoid | simplex
    ball: null              # ball: the radius; default 1
    box: null               # box: [low, high] for every coordinate (required)
    ellipsoid: null         # ellipsoid: the weights b in Σ bx² ≤ radius² (required)
    radius: null            # ellipsoid: the radius; default 1
    simplex: null           # simplex: the sum of all coordinates; default 1
  optimism: null            # the predicted next gradient: last-gradient (default; none for ogd, adagrad, ader) | none | average (of past gradients) |
                            #   hint (a line's key hint) | middle-gradient
  averaging: null           # the decay of the average per round; default 0.9
  map: null                 # the geometry of the steps: euclidean | entropy (on the simplex) | diagonal (adagrad; the default of sea-omd in all
                            #   space)
  diameter: null            # the diameter D; default the domain's
  gradient-bound: null      # the largest gradient norm G; default from the stream, unless it is live
  smoothness: null          # the smoothness L of the expected losses; default as for G
  strong-convexity: null    # λ; default 1 for quadratic losses, none for others
  exp-concavity: null       # α; default from the stream
  beta: null                # for an online learner: exp-concave: the weight of the gradient matrix; default ½ min(1/(4GD), α) | bo-rep: β: the
                            #   momentum of the hypergradient; default 0.9
  # for an online learner:
  ridge: null               # exp-concave: the multiple of the identity; default 1 + βG²/2
  mixing: null              # on a graph (sea-omd, optimistic-ftrl, ogd, adagrad): adapt-then-combine (step, then average with the neighbours) |
                            #   gradient-tracking (average gradients too: two vectors; the default of optimistic steps in a domain) |
                            #   combine-then-adapt (average, then step; synchronous only)
  schedule: null            # on a graph: synchronous (default; all nodes in every round) | asynchronous (each by its own Poisson clock; also on a
                            #   cluster)
  deviation: null           # on a graph, synchronous: own (default; step sizes from the node's prediction errors) | shared (from their mean over all
                            #   nodes, computed every round)
  multi-consensus: null     # adom-plus: use so many gossip steps per round that the graph hardly matters; default false
  as-published: null        # adom-plus: start like the published code (docs/methods/baselines.md); default false | continuized: use the published
                            #   code's time scale (docs/methods/baselines.md); default false
  combine: null             # async-fedavg: latest-models: an update replaces its client's part of the model, which settles at fedavg's model with
                            #   fedavg's step size, or moves about it if few of many clients train at once | differences (default): updates are added,
                            #   as in the paper
  momentum: null            # async-fedavg: (combine: latest-models) the largest momentum of the server; default 0.9, and 0 with privacy. With 0, the
                            #   rule is slower, but proven while every client has its weight | d-sgd: the momentum of each node's own steps; default 0
  max-staleness: null       # async-fedavg, fedbuff: drop an update whose model is more rounds old; default: no limit
  staleness-exponent: null  # async-fedavg, fedbuff: a: an update whose model is t rounds old counts (1 + t)^-a times its weight; default 0
  concurrency: null         # async-fedavg, fedbuff: the most clients that train at once, drawn from the idle ones; default: all
  # for a method with a server:
  aggregation-weights: null # the weight of an update: unbiased (default; from the clients' times) | estimated (from participation so far; the default
                            #   with measured round times) | identical | normalised (for fedavg: they add up to 1 in each round) | a list of the
                            #   clients' weights in the result, summing to 1
  server-step-size: null    # the factor of the aggregated update; default 1, for nesterov and delayed-nesterov 0.7, for adam, yogi and adagrad 0.03;
                            #   for adam less with stale models
  server:                   # how the server applies the aggregated update
    kind: null              # adagrad | adam | delayed-nesterov | momentum | nesterov | orthogonal | plain | sea-omd | yogi
    tau: null               # adagrad, adam, yogi: added to the denominator; default 0.001
    beta: null              # adam, momentum, nesterov, yogi: the decay of the direction per round; default 0.9 | delayed-nesterov: the decay of the
                            #   direction per step of momentum; default 0.5
    beta2: null             # adam, yogi: the decay of the squares per round; default 0.99
    every: null             # delayed-nesterov: rounds with updates between two steps of momentum: as many as the slowest client takes; default 4
    energy: null            # orthogonal: the fraction of the squares of a layer's earlier inputs that is protected; default 0.95
    optimism: null          # sea-omd: the predicted next update: last-gradient (default) | none (the plain step) | average
    averaging: null         # sea-omd: the decay of the average per round; default 0.9
    diameter: null          # sea-omd: the largest distance between models; replaces server-step-size
    gradient-bound: null    # sea-omd: (required with diameter) the largest norm of an update
  aggregator:               # a rule that withstands lying clients; default: the weighted mean (docs/how-to/lying-nodes.md)
    kind: null              # centred | geometric | krum | median | multi-krum | trimmed
    clip: null              # centred: the largest distance of an update from the last result (required)
    liars: null             # centred, geometric, krum, median, multi-krum, trimmed: the most updates of a round that may be lies (required)
    nearest-neighbour-mixing: null # centred, geometric, krum, median, multi-krum, trimmed: first replace each update by the mean of those nearest to
                            #   it (Allouah et al., 2023); default false
  local:                    # how clients train the model
    steps: null             # steps per local round; default 1
    epochs: null            # passes over a client's rows per local round, instead of steps: as many steps as its rows have batches
    step-size: null         # the step size; default 1/(2 L steps), less for small batches or stale models (docs/methods/federated.md)
    decay: null             # the last fraction of stop.time, in which the step size falls to zero: 1 for convex losses, 0.25 for networks
    warm-up: null           # the first fraction of stop.time, in which the step size rises from zero
    shape:                  # the course of the step size over stop.time, instead of decay and warm-up
      kind: null            # refined
      norms: null           # refined: the metrics.csv of a run with record.measures: [gradient-norm], or any table with a column gradient_norm
                            #   (required)
      power: null           # refined: weights are the norms to minus this power: 2 for sgd, 1 for adam; default 2
      smoothing: null       # refined: the width of the running median of the norms, as a fraction of the run; default 0.1
    optimizer: null         # the local optimizer: adam | adamw | diffgrad | frugal | harpg | igt | m-fac | momentum | program | sgd | sso; default
                            #   sgd
    beta: null              # adam, adamw, diffgrad, frugal: the decay of the gradient average; default 0.9 | m-fac, momentum: the decay of the
                            #   velocity
    beta2: null             # adam, adamw, diffgrad, frugal: the decay of the squares' average; default 0.999
    epsilon: null           # adam, adamw, diffgrad, frugal: added to the denominator; default 1E-08
    weight-decay: null      # adamw: each step shrinks the model by this times the step size; default 0.01
    density: null           # frugal: the fraction of coordinates with adam's state, rounded to 1/n; default 0.25
    gap: null               # frugal: steps until the next block has its turn; default 200
    free: null              # frugal: the factor on the step size of the other coordinates; default 1
    eta: null               # harpg, igt: the weight of a new gradient; with it, the step size is constant. Default: both fall with the steps, as in
                            #   the paper
    normalised: null        # harpg, igt: whether a step is as long as the step size; default true
    window: null            # m-fac: how many gradients make the Fisher matrix; default 16
    damping: null           # m-fac: added to the diagonal of the Fisher matrix; default 1
    inner: null             # sso: steps on the surrogate for each gradient of the loss; default 5
    target-step: null       # sso: the step size in the model's outputs; default 1 / the greatest curvature of the loss
    state: null             # restart (default): every local round starts with a new optimizer | keep: clients keep its state
    clip: null              # the largest norm of a step's direction, corrections included; longer ones are clipped
    batch: null             # rows per gradient; replaces problem.batch; default full
    batch-noise: null       # (batch) for fedavg: batches grow until the noise of the server's step is at most this times its length, such as 0.9
                            #   (AdAdaGrad's test)
    correction: null        # the correction against client drift: fedprox | fedspeed | none | scaffold; default none
    proximal: null          # fedprox: the weight of the proximal term; default 0.1 | fedspeed: the weight of the proximal term; default 0.1, more for
                            #   stale models
    ascent: null            # fedspeed: the ascent step to the perturbed gradient; default 0.1
    mix: null               # fedspeed: the weight of the perturbed gradient; default 1
  upper-step-size: null     # bo-rep: η: the step of log l2; default 0.02
  period: null              # bo-rep: the rounds for one step of l2; default 2
  warm-start: null          # bo-rep: the rounds before l2 moves; default 20
  validation: null          # bo-rep, lv-hba: the fraction of each node's rows, its last ones, that validate; default 0.3
  shared: null              # cbo: true: all nodes have the same f, and particles of their own; false: f is the mean of the nodes' objectives, and all
                            #   nodes move the same particles; default false
  particles: null           # cbo: the particles at a node; default 8 if shared, or else 128
  alpha: null               # cbo: α: how strongly the mean prefers low values; default 30
  lambda: null              # cbo: λ: the drift towards the mean; default 1
  dt: null                  # cbo: the time of a round; at most 1/λ; default 0.1
  sigma: null               # cbo: σ: the noise; default √λ, or √(λ/d) if isotropic
  isotropic: null           # cbo: whether noise follows a particle's whole distance to the mean, and not each coordinate's; default false
  spread: null              # cbo: the standard deviation of the first particles around the start; default 3
  gossip-steps: null        # cbo: if shared: the gossip steps of a round; default 1
  consensus-step: null      # choco: the step towards the neighbours; default 0.5 | lead: the step of the correction towards the neighbours; default 1
  local-steps: null         # d-sgd: the gradient steps of a node in each round; default 1
  chi1: null                # dadao: replaces 1/λ₂ of the rates
  falling-mu: null          # dadao: true: begin with a large mu that falls in stages, so that early results are good too; default false
  constants: auto           # dadao: paper (default): with a proven rate | certified: about two fifths of the steps, also proven | tuned: about a
                            #   third of the steps, with a predicted rate | adaptive: measures mu and L as it runs, usually fastest, without a proof;
                            #   default where one is unknown | auto: adaptive where the other keys allow it, or else the fixed ones that train best
  sampling: null            # fedavg: all (default) | multinomial (by client weight, with replacement) | uniform (without replacement) | poisson (each
                            #   client by its own coin)
  sample: null              # fedavg: the number of clients per round, with sampling; below 1 their fraction, such as 0.1
  protocol:                 # fedavg: what else the server and its clients do in a round, in one process (docs/methods/papers.md)
    kind: null              # adadagrad | adadagrad-norm | curriculum | diff2
    initial: null           # adadagrad, adadagrad-norm: the sum of squared gradients before the first step
    test: null              # adadagrad, adadagrad-norm: the noise that counts: norm (all) | inner (along the gradient) | orthogonal (across it) |
                            #   augmented (the larger of these two); default norm
    bound: null             # adadagrad, adadagrad-norm: the most noise, as a fraction of the gradient's length; default 0.9
    first: null             # adadagrad, adadagrad-norm: the rows of each client's first batch; default 2
    largest: null           # adadagrad, adadagrad-norm: the most rows of a batch, drawn with replacement; default: each client ends with its exact
                            #   gradient
    as-published: null      # adadagrad, adadagrad-norm: (test: norm) differences between clients count as noise too, as in the authors' distributed
                            #   code; default false
    rows: null              # curriculum: the rows that a local round begins with: easy | anti (hard ones) | random | all; default easy
    clients: null           # curriculum: the clients that a run begins with: all | easy | anti (hard ones) | random; default all
    pacing: null            # curriculum: how more come into play: linear | quad | sqrt | step | exp | log; default linear
    a: null                 # curriculum: the fraction of the steps or rounds after which all are in play; default 0.8
    b: null                 # curriculum: the fraction that is in play at first; default 0.2
    rounds: null            # curriculum: the rounds over which clients are paced; default 100
    every: null             # diff2: the rounds from one whole gradient to the next; 1 is private gradient descent; default 10
    difference-clip: null   # diff2: the largest length of a row's difference of gradients, in lengths of the last step; default 1 with privacy, else
                            #   none
    split: null             # diff2: the authors' u: whole gradients spend about 1/u of the privacy; default 1.25
    row: null               # diff2: replaced: epsilon covers one changed row, as in the paper | removed: one row that is there or not, as in other
                            #   runs, with half the noise; default replaced
  buffer: null              # fedbuff: the number of updates per round (required)
  clients: null             # fedbuff: wait (default; until the round ends) | continue (at once, as in the paper)
  interval: null            # fedfix: the duration of a round (required)
  steps: null               # finite-differences, fzoos: local steps in a round
  radius: null              # finite-differences: h: how far from x values are taken; default 0.0001 | fzoos: how far from x these others lie, at
                            #   most, in each coordinate; default 0.01
  directions: null          # finite-differences: k: random directions of a step, two values each; default: all axes
  length: null              # funbat: the length of the kernel, as a fraction of each coordinate's range; default 0.3 | fzoos: ℓ: the length of the
                            #   kernel; default 1
  queries: null             # fzoos: values taken before each step: one at x, the others around it; default 3
  window: null              # fzoos: how many of its latest queries a node keeps; default 60
  nugget: null              # fzoos: λ: the noise of values, on the diagonal of the kernel matrix; default 1E-06
  features: null            # fzoos: M: random features of the correction against drift; 0 for no correction; default 200
  tolerance: null           # lbfgs: the distance to the optimum at which a fit of rows ends, in standard errors; default 0.1 | newton: the distance
                            #   to the optimum at which the fit ends, in standard errors; default 0.0001
  penalty: null             # lv-hba: c in the penalty c(k + 1)^p of round k; more is slower and more exact; default 1
  penalty-growth: null      # lv-hba: p in that penalty; default 0.3
  rank: null                # multitask-bandits: how many features the rewards depend on; default 2
  arms: null                # multitask-bandits: the rows that are drawn in a round, of which a node plays one; default 5
  noise: null               # multitask-bandits: σ: the standard deviation of the noise that is added to a reward; default 0.5
  sharing: null             # multitask-bandits: how nodes sum their residuals: gossip (one step a round) | all-reduce | none; default gossip
  standard-errors: null     # newton: classical | sandwich: robust to a wrong variance (HC0) | none; default: classical for likelihoods without
                            #   clusters or, in cox, fractional weights; else sandwich
  cluster: null             # newton: a column, such as a patient's id, by which sandwich errors are clustered within each node; it is no feature, and
                            #   stays at its site
  largest-step-size: null   # nids: each node takes 1/L of its own objective, up to this; faster if a few nodes have a much larger L
  weight-decay: null        # peers: each step shrinks the model by this times the step size; default 0.01
  rho: null                 # relu-admm: ρ: the weight of the augmented Lagrangian; default 5·l2, at least 0.01

problem:                    # the objective and its data
  data: shards              # a data file to split over the nodes, or a folder or glob with one file per node: CSV, Excel, Parquet, Arrow, JSON lines,
                            #   ARFF, LIBSVM, NumPy or IDX, also compressed (.gz, .zst, .bz2, .xz, .zip). For `quadratic`: rows a,c1..cd, one per
                            #   node. mu, L and x0 come from a problem.json in the folder, unless set below
  loss: null                # optional with a problem.json; torch is a neural network (docs/how-to/neural-networks.md), process a program of yours
                            #   (docs/how-to/use-python.md), dispatch a demand that generators share (docs/how-to/constraints.md): corridor | cox |
                            #   functional-tucker | huber | least-squares | logistic | multi-output-least-squares | poisson | rastrigin | relu-network
                            #   | softmax | squared-hinge | quadratic | dispatch | torch | process
  rank: null                # functional-tucker: R: the functions of each coordinate; default 3
  points: null              # functional-tucker: the grid points of each coordinate; default 32
  low: null                 # functional-tucker: the least value of each coordinate; default 0
  high: null                # functional-tucker: the largest value of each coordinate; default 1
  delta: null               # huber: the residual beyond which the loss is linear; default 1
  outputs: null             # multi-output-least-squares: the number of targets y per live line; files define it
  units: null               # relu-network: H: the hidden units; default 16
  target: null              # the target column, by its name or its number from 1; default: y, or else the last. A list names several, for
                            #   multi-output-least-squares
  client-column: null       # the column of a single file with the number or name of each row's node or client
  classes: null             # for softmax and torch: the number of classes, with labels from 0; default: a class per label in the data
  positive: null            # for losses with two classes: the label of the positive class; default: the larger, or the last in alphabetical order
  columns: null             # the feature columns, default all: names, numbers from 1, ranges such as 2-5, patterns such as temp_*
  drop: null                # columns to ignore, chosen in the same way
  categories: auto          # text columns: each text becomes a feature, 0 or 1, unless there are too many (auto) or more than a number; none ignores
                            #   these columns
  dates: days               # date columns: text | days (numbers of days since 1970-01-01)
  missing: mean             # missing values (an empty field, NA, ?, NaN, null): refuse | drop (these rows) | mean | median | indicator (the mean, and
                            #   a feature that marks them)
  header: null              # whether the first line of a text file has the column names; default: detected
  decimal: auto             # the decimal mark of a text file: auto (detected) | point | comma
  l2: null                  # the factor of |x|^2/2 in every node's objective; default 0, or as in problem.json
  split:                    # how the rows of one file are split over the nodes
    kind: null              # iid (default) | sorted (by label) | dirichlet (mixtures of labels) | quantity (sizes) | classes (few labels per node)
    alpha: null             # (kind: dirichlet | kind: quantity) concentration; with smaller values, nodes differ more; default 0.5
    shares: null            # (kind: quantity) the fraction of the rows per node, summing to 1; default: random fractions
    classes: null           # (kind: classes) the number of labels per node; default 2
  test: null                # test rows, held out from training: a file, or a fraction of the rows, such as 0.2. The run records their loss and
                            #   accuracy
  scale: 1                  # divide all features by this first, such as 255 for pixels
  standardise: true         # scale features to mean 0 and standard deviation 1, over all nodes
  bias: true                # append a feature that is always 1; the layers of a network have their own
  batch: full               # rows per stochastic gradient, or full for exact gradients
  stream:                   # for online learners: the losses, one per round (docs/how-to/online.md)
    file: null              # a data file, read in order; target, scale, standardise and bias above apply
    input: null             # live: stdin | tcp:PORT of this machine | http (a service at --http): lines of JSON, {"x": [1, 2], "y": 0.5}
    loss: null              # the loss of synthetic streams: quadratic | linear | regression | experts; default quadratic | (file | input) (required)
                            #   the loss of rows: corridor | functional-tucker | huber | least-squares | logistic | multi-output-least-squares |
                            #   poisson | rastrigin | relu-network | softmax | squared-hinge
    rank: null              # functional-tucker: (file | input) R: the functions of each coordinate; default 3
    points: null            # functional-tucker: (file | input) the grid points of each coordinate; default 32
    low: null               # functional-tucker: (file | input) the least value of each coordinate; default 0
    high: null              # functional-tucker: (file | input) the largest value of each coordinate; default 1
    delta: null             # huber: (file | input) the residual beyond which the loss is linear; default 1
    outputs: null           # multi-output-least-squares: (file | input) the number of targets y per live line; files define it
    units: null             # relu-network: (file | input) H: the hidden units; default 16
    dimension: null         # the dimension of synthetic losses; default 5
    sigma: null             # the norm of their noise; default 0.5
    heterogeneity: null     # on a graph, for quadratic and linear: the distance between the nodes' means; default 0
    batch: null             # draws or rows per round, whose mean is the loss; default 1. A list is repeated
    order: null             # (file) file | random (shuffled in every pass); default file
    passes: null            # (file | kind: random-order) passes over the file, unless stop.rounds is set; for random-order, passes over the pool
                            #   within stop.rounds; default 1
    label-shift-periods: null # (file) periods of rising and falling class fractions, by which rows are drawn; default 0
    feature-rotation: null  # (file) full rotations of feature pairs, as a drift; default 0
    features: null          # (input) the number of features in x, or their names, [age, income], if lines name them: {"x": {"age": 42}, "y": 1}.
                            #   Without it, sea-omd hashes any names and texts
    classes: null           # (loss: softmax) the number of classes of a live line's y; labels gives their names instead
    on-invalid-line: null   # (input) an invalid line ends the run (fatal), or is reported and skipped (skip); a service always answers it with an
                            #   error, and goes on: fatal | skip; default fatal
    command: null           # (command) the program that computes losses and gradients, with its arguments, such as [python3, model.py]; it runs in
                            #   the folder of this file, with your permissions (required)
    devices: null           # (command) cpu | cuda:0 | ... | a list of them | round-robin (all CUDA devices) | auto (these, or else the CPU): the
                            #   program runs once for each; default: once per thread, on the CPU
    timeout: null           # (command) seconds that an answer may take; default 300
    labels: null            # (input) the labels of the classes of a live line's y, such as [ham, spam]; default: numbers from 0, or for a single
                            #   learner the texts in the order in which they come
    hash-bits: null         # (input) without features: names and texts share 2^bits weights; default 16
    open-ids: null          # (input: http) the most predictions of a node that wait for their label, beyond which the oldest are forgotten; default
                            #   100000
    id-lifetime: null       # (input: http) the seconds for which a prediction waits for its label; default 86400
    generation: null        # (input: http) raise it to return all nodes of a service to start.from; default 0
    count-unit: null        # (loss: poisson) the amount of a file's target that sea-omd learns as one count; its model keeps the file's unit; default
                            #   1
    kind: null              # synthetic: the movement of the mean: alternating | corrupt | drift | iid | label-shift | random-order | shift; default
                            #   iid
    amplitude: null         # alternating: the mean's distance from 0 (required)
    corrupted-rounds: null  # corrupt: the number of corrupted rounds (required)
    periods: null           # label-shift: the number of periods of each class's fraction (required)
    segments: null          # shift: the number of segments (required)
  mu: null                  # strong convexity; default: computed from the data
  l: null                   # smoothness; default: computed from the data
  model: null               # (loss: torch) (required, or module) a built-in architecture: softmax | mlp | cnn | resnet18 | transformer
  module: null              # (loss: torch) a TorchScript file instead, which takes a batch and returns a score for each class
  returns: null             # (module) scores | loss: the module takes a batch and its targets, and returns their loss: a number for each row, or one
                            #   for the batch; default scores
  hidden: null              # (model: mlp) the sizes of the hidden layers; default [128]
  shape: null               # (loss: torch) the shape of a sample, such as [1, 28, 28]; default: square images for cnn, resnet18 and transformer, a
                            #   vector for others
  device: null              # (loss: torch) where rows live and gradients are taken: cpu | auto (the faster of GPU and CPU) | cuda:0 | ... |
                            #   round-robin (nodes take turns on all CUDA devices) | mps; default cpu | every built-in linear loss takes these words
                            #   too (docs/how-to/use-gpus.md)
  dtype: null               # (loss: torch) the precision of computations: float32 | float64; default float32 | for built-in linear losses, the
                            #   default is float64. float32 applies to all that a device holds and computes, and to messages on a graph: float32 |
                            #   float64
  after: null               # (loss: torch) the task that this network has learned before: the folder of a finished run, or an experiment file, which
                            #   then runs first. Training starts from its model
  mixed-precision: null     # (loss: torch) products and convolutions take fewer bits, and parameters keep float32; tf32 needs CUDA: tf32 | bfloat16
  command: null             # (loss: process) the program that computes losses and gradients, with its arguments, such as [python3, model.py]; it runs
                            #   in the folder of this file, with your permissions (required)
  devices: null             # (loss: process) cpu | cuda:0 | ... | a list of them | round-robin (all CUDA devices) | auto (these, or else the CPU):
                            #   the program runs once for each; default: once per thread, on the CPU
  timeout: null             # (loss: process) seconds that an answer may take; default 300 | for nodes and clients in real time: seconds that a
                            #   gradient may take, before the process fails its liveness probe; default 300
  regulariser:              # a penalty on the coefficients, such as { l1: 0.01 }; the intercept stays free (docs/how-to/constraints.md)
    kind: null              # elastic-net | group | l1 | nuclear
    elastic-net: null       # elastic-net: c in c(ρ|x|₁ + (1 − ρ)|x|²/2); for least squares, twice scikit-learn's alpha (required)
    l1-ratio: null          # elastic-net: ρ, the fraction of the lasso; default 0.5
    positive: null          # elastic-net, l1: allow no coefficient below zero; default false
    group: null             # group: c in c Σ|x_G|₂ (required)
    groups: null            # group: columns that stay or go together, as { size: [radius, area_*] }; any other column with its categories, or gate,
                            #   is one group
    l1: null                # l1: c in c|x|₁; for least squares, twice scikit-learn's alpha (required)
    nuclear: null           # nuclear: c, the factor of the sum of singular values (required)
  domain:                   # the set that the coefficients lie in, such as nonnegative or { box: [0, 1] }; the intercept stays free
    kind: null              # all | ball | bounds | box | ellipsoid | equality | nonnegative | quadrics | simplex
    ball: null              # ball: the radius; default 1
    at-least: null          # bounds: lower bounds by column, as { age: 0, dose_*: -1 }
    at-most: null           # bounds: upper bounds by column
    box: null               # box: [low, high] for every coordinate (required)
    ellipsoid: null         # ellipsoid: the weights b in Σ bx² ≤ radius² (required)
    radius: null            # ellipsoid: the radius; default 1
    equality: null          # equality: a table with a row per equation: the factors of the coefficients, then b. With a header, features that it does
                            #   not name have the factor 0 (required)
    quadrics: null          # quadrics: a table without a header, with a row per equation: Q row by row or its diagonal, then a, then b (required)
    simplex: null           # simplex: the sum of all coordinates; default 1
  free-intercept: true      # true leaves the intercept out of l2, as scikit-learn and glmnet do, and centres a numeric target, so that its zero does
                            #   not matter
  whiten: true              # true runs dadao, async-fedavg or lbfgs on decorrelated columns, often many times faster; the model stays the same
  decorrelate: null         # (whiten) false lets whiten only scale and centre the columns, which keeps the steps on a sparse table cheap
  offset: null              # for newton and lbfgs: a column that is added to each prediction with the coefficient 1, such as the logarithm of an
                            #   exposure
  row-weights: null         # for newton and lbfgs: a column with the weight of each row, 0 or more, as weights in R's glm
  formula: null             # the model in R's notation, such as "died ~ sex * treated + log(crp) + site". It sets target and bias, drops incomplete
                            #   rows, and compares levels with the first (docs/how-to/formulas.md)
  time: null                # for loss: cox: the column with the time until the event or the censoring; the target tells them apart
  reference: null           # for newton and lbfgs: the level of each text column whose coefficient is 0: first, or a list such as [ward=north]; other
                            #   columns then take their first
  features:                 # further features, made of the columns
    gates: null             # the number of random gates, each with a copy of the columns: a two-layer network with one optimum
                            #   (docs/how-to/constraints.md)
    directions: null        # (gates) a table with the direction of a gate in each row, instead of random ones
  perturbation:             # what moves the inputs of rows, such as an attack (docs/methods/papers.md)
    kind: null              # adversarial
    radius: null            # adversarial: ε: how far an input may move, after scaling; default 0.1
    norm: null              # adversarial: the norm of the radius: inf | 2; default inf
    steps: null             # adversarial: J: the steps of the attack; default 10
    step-size: null         # adversarial: α: the length of such a step; default 2.5ε/J
    train: null             # adversarial: false trains on the rows as they are; only attacked-accuracy sees the attack; default true
  means: null               # instead of standardise: subtract these numbers from features, as { age: 60 } or a list from the first on. Public numbers
                            #   keep rows private
  deviations: null          # then divide features by these numbers, as { age: 15 }
  sheet: null               # the sheet of a workbook, by its name or its number from 1; default: the first visible one
  encoding: null            # the encoding of text files, such as windows-1252 or shift_jis; default: UTF-8. A model does not keep it for new rows
  not-missing: null         # words such as None or NA that are categories in text columns; default: None, and NA while missing is refuse
  codes: null               # the names of columns whose fields are categories as they are spelt, even numbers such as 250.1 and 250.10
  deterministic: null       # (device) false lets GPUs take faster kernels, whose last bits may vary from run to run; default true
models: null                # for newton and lbfgs: several models of the same tables, each with a name and its keys of problem, such as { crude: {
                            #   formula: died ~ treated } }. Each gets a folder (docs/how-to/formulas.md)

local:                      # constraints that only some nodes know (docs/how-to/constraints.md)
  domain: null              # a set as in problem.domain for each of some nodes, as { 0: nonnegative, London: { equality: budget.csv } }; the solution
                            #   lies in all of them

graph:                      # the communication graph. With online learners, each node is one, with its part of the rows (problem.split)
  spec: ring:16             # (required, or schedule) a generator, or a graph file such as an edge list of lines `i j [rate] [cost]`, GraphML, GML or
                            #   a matrix (docs/how-to/graphs-and-rates.md): ring:16 path:16 star:16 complete:16 grid:4x4 torus:4x4 hypercube:4
                            #   barbell:16 lollipop:16 tree:15 exponential:16 petersen erdos-renyi:64,p=0.1 geometric:64,r=0.25
                            #   small-world:64,k=4,p=0.1 regular:64,d=3 designed:64,4, or rounds with given weights such as base:64,1 (`gossip list
                            #   graphs` shows all). It determines the number of nodes
  schedule: null            # alternating graphs, such as [ring:16, star:16]
  every: null               # (schedule) the duration of each graph, in units of time (1 = one expected gradient per node) | (draws | link-failure)
                            #   the duration of each draw, in units of time
  parallel: null            # (spec | schedule) what becomes of parallel links in a file: one edge (default), or one with the sum of their rates, each
                            #   1 if the file has none: merge | sum
  part: null                # (spec | schedule) the part of a file's network to use: all of it (default), which must be connected, or its largest
                            #   connected part: all | largest
  weight: null              # (spec | schedule) the meaning of the numbers at a file's links; default: by the name of their column. Latencies are in
                            #   ms, lengths in km; exchanges cost the inverse of a bandwidth: rate | cost | latency | bandwidth | length | ignore |
                            #   time | price
  sheet: null               # (spec | schedule) the sheet of a workbook with links, by its name or its number from 1; default: the first visible one
  encoding: null            # (spec | schedule) the encoding of a graph file in text, such as windows-1252; default: UTF-8
  ends: null                # (spec | schedule) the two columns of a table that have the ends of its links; default: by their names, such as source
                            #   and destination
  columns: null             # (spec | schedule) the only columns or attributes of links whose numbers count; 'weight' gives an unknown name its
                            #   meaning. Default: all with known names, such as rtt_ms
  decimal: null             # (spec | schedule) the decimal mark in a table of links; default: as its numbers show: point | comma
  draws: null               # so many draws of a random graph, or of the schedule, take turns; default 1, with link-failure 50
  link-failure: null        # the probability that a link is down for the duration of a draw

edge-rates:                 # the exchange rates of the edges
  kind: auto                # auto: the rates in the graph's file, or else uniform | uniform: equal rates, the smallest with proven convergence |
                            #   optimal: the rates that need the fewest exchanges, with a proof in plan.json | a file with a rate for each edge, or a
                            #   plan
  total: null               # scale all rates to this total
  objective: null           # (kind: optimal) the objective of the rates; except for communications, rates are rescaled: communications | connectivity
                            #   | resistance | time; default communications
  gap: null                 # (kind: optimal) the relative gap to the proven bound at which to stop; default 1E-09
  costs: null               # (kind: optimal) a file of lines `i j cost`, the costs of an exchange; default: as in the graph's file, or 1 | measured:
                            #   exchange times on a cluster in real time
  caps: null                # (kind: optimal) a file of lines `i j rate`, limits on edge rates
  budgets: null             # (kind: optimal) a file of lines `i rate`, limits on the total rate of nodes
  local-steps: null         # or scale them so that the average node, at speed 1, takes so many gradients between two exchanges

clients:                    # the clients of a server; weights also applies to the nodes of a graph
  count: null               # the number of clients that share one data file (problem.split)
  round-times: null         # the duration of local rounds: F0 to F99 (evenly from 1 down to that many percent less; client 0 is the slowest), a list,
                            #   or a file of measured times, lines `client,time` | on a cluster also measured: the actual duration, which is the
                            #   default there for async-fedavg, fedbuff and fedfix with one server
  distribution: null        # the distribution around those means; default fixed: exponential | fixed | log-normal
  sigma: null               # log-normal: the standard deviation of ln(time); default 0.5
  lost-updates: null        # the probability that an update is lost and its client starts again; default 0
  weights: samples          # the weight of a client's objective, or of a node's on a graph: uniform | samples (by rows) | a list that sums to 1
  reweighting:              # a rule that changes the weights, which are samples or a list (docs/methods/papers.md)
    kind: null              # temperature
    tau: null               # temperature: the temperature: 1 keeps the weights, and a large one makes them equal; default 2
    first-tau: null         # temperature: the temperature until the cooldown; default 5
    cooldown: null          # temperature: the rounds after which the temperature drops from first-tau to tau

start:                      # the starting point
  kind: zero                # zero: all rows but x are zero | gradient: one local gradient first; with non-IID data the error may rise before it falls
                            #   | a file: zero, from that file
  from: auto                # x0: auto (from problem.json or the network; the mean target for a standardised regression; the nodes' own optima for
                            #   averaging; else the origin) | origin (also start: zero) | a CSV file, one row per node | the model.json of an earlier
                            #   run, or its model.safetensors
  far-levels: false         # dadao without a penalty: a level that separates the classes starts far out, so that stop.excess-loss is reached

runtime:                    # the runtime. In virtual time, all runtimes compute the same bits
  kind: sequential          # sequential: one loop, one thread | actors: Akka.NET actors on all cores | cluster: processes (docs/how-to/cluster.md;
                            #   with a server, docs/how-to/federated.md)
  threads: auto             # threads of the actors, or of each process of a cluster in virtual time; auto: one per processor
  processes: auto           # processes of the cluster; auto: one per processor, at least two
  time: real                # for a cluster: real: the real clock | virtual: the same bits as the other kinds

actors:                     # options of runtime: actors
  nodes-per-actor: auto     # nodes per actor; auto: chosen for speed

messages:                   # the compression of messages; default: none (docs/how-to/run-an-experiment.md)
  name: null                # codebook | dither | float32
  bits: null                # codebook: bits per number; default 4
  codebooks: null           # codebook: equally long parts of a message, each with levels of its own; default 1
  levels: null              # dither: levels on each side of zero; 127 take 8 bits per number, 7 take 4; default 127

exchange:                   # compressed (docs/methods/compression.md), clipped or secure exchanges
  bits: null                # bits per number: 8 | 4 | 2; default: 64, uncompressed. Exact methods stay exact: measured, not proven
  clip: null                # against liars: the largest difference to a neighbour that a node takes (docs/how-to/lying-nodes.md)
  adaptive-clip: null       # for dgd, instead of clip: true clips to the second largest difference of each round
  secure: null              # true: secure aggregation on a cluster, for fedavg, newton and lbfgs; nobody learns more than the sum of the updates or
                            #   summands (docs/how-to/privacy.md)

privacy:                    # differential privacy; default: none (docs/how-to/privacy.md)
  epsilon: null             # the most that the whole run may spend; the noise follows from it and from stop.time
  noise: null               # instead of epsilon: the standard deviation of the noise, in clips; the run reports epsilon
  delta: null               # the probability that the bound may fail; below 1 over the number of a node's rows, or of clients; default 1E-05
  protects: null            # rows: each node adds noise to its gradients | clients: a trusted server adds noise to the sum of updates; default rows
  clip: null                # the largest length of a row's gradient, or of a client's update; a regression must state it; default 1
  adaptive-clip: null       # (protects: clients) for fedavg: the clip follows the median length of the updates; default false
  generator: null           # system: secret noise | seed: noise that can be repeated, the default in sweeps; the model then claims no epsilon
  levels: null              # the public texts of each text column, and the labels of the target, as { ward: [east, west], y: [well, ill] }
  levels-from-rows: null    # true takes these from the rows instead, without noise; the model then claims no epsilon; default false

cluster:                    # options of a cluster in real time
  time-scale: 0.02          # seconds per unit of time at the start; it adapts to the duration of gradients and exchanges
  min-time-scale: 0.0002    # the minimum seconds per unit of time
  checkpoint: null          # a folder for checkpoints, from which the next start continues
  checkpoint-every: 2       # seconds between two checkpoints
  secret-file: null         # a file with the cluster's secret, such as from gossip secret
  certificate: null         # the process's certificate: .pfx, or PEM with certificate-key
  certificate-key: null     # the PEM file of its key
  authority: null           # the authority's certificate, if the other files do not contain it
  screening:                # rules for suspect vectors (docs/how-to/lying-nodes.md)
    longest: null           # longer updates, or differences to a neighbour, are reported and not applied; default: no limit
    jump: null              # a vector is reported if it is so many times as long as all earlier ones of its sender; default 1000
    exclude: null           # exclude whoever is reported, without waiting for an operator; default false
  stable-after: null        # seconds for which a process must stay unreachable before the others expel it; default: 10 log10(processes), at least 5
  wait-to-start: null       # seconds that sites wait for one that has not arrived, before more than half of them start without it; default 3600
  wait-for-return: null     # seconds that members wait for one that has gone, before more than half of them give it up; default 600
  exclude: null             # nodes that nobody waits for, and whose rows the model may lack, such as 3 or 0-1,7

nodes:                      # simulated nodes; all keys but speed, overlap and attack require virtual time (sequential, actors)
  speed: null               # slow some nodes down, as { 3: 0.5 }, { London: 0.5 } or a list from node 0 on; 1 is the machine's own speed
  gradient-times: null      # the duration of gradients, for methods in rounds; default fixed: exponential | fixed | log-normal
  sigma: null               # log-normal: the standard deviation of ln(time); default 0.5
  downtime:                 # absences, during which a node does nothing
    fraction: null          # the fraction of time that each node is away; default 0
    mean-duration: null     # (fraction) the mean duration of an absence; durations are exponential; default 10
    file: null              # a table node,start,end of recorded absences, in the place of random ones
  attack:                   # nodes or clients that lie, to test a defence; results then refer to the others (docs/how-to/lying-nodes.md)
    kind: null              # constant | equivocating | inner-product | label-flip | little-is-enough | sign | silent | slow
    value: null             # constant: the number; default 10 | equivocating: the size of each coordinate; default 10
    nodes: null             # constant, equivocating, inner-product, label-flip, little-is-enough, sign, silent, slow: the numbers of the attacking
                            #   nodes or clients, from 0 on (required)
    factor: null            # inner-product: the part; default 0.1 | little-is-enough: the number of standard deviations; default 1.5 | sign: the
                            #   multiple; default 5 | slow: how many times as long; default 10
  overlap: null             # true: a node exchanges while it computes | false: it has time for one thing after another, so a unit of time lasts 1 + B
                            #   gradients (docs/how-to/forecast.md). Default: true, except with edge-rates.objective: time and no links.timing
  timed-gradients: null     # true: gradients take time, a busy node drops ticks, and a unit of time lasts 1.25 typical gradients or more
                            #   (docs/how-to/compare-methods.md); default false
  speed-correction: null    # true: the data of slow nodes count as much as those of fast ones, for learners, a2cid2 and plain ad-psgd
                            #   (docs/how-to/cluster.md). Default: true in real time, false in virtual time

links:                      # simulated links; a real cluster accepts them only with timing: cluster. Times are in gradients on a node of speed 1
  latency: null             # the latency of every edge, in gradients on a node of speed 1; default 0
  latencies: null           # or a file of lines `i j time`, one for each edge | a table or graph file with the measured links of these nodes, such as
                            #   source,target,rtt_ms | graph: the measurements in the graph's file, or else those of light in a fibre between the
                            #   places of its nodes
  gradient-ms: null         # the duration of a gradient on a node of speed 1, in milliseconds; required with timing, else 1 by default. It applies to
                            #   measured latencies and bandwidth; by itself, to the graph's exchange times with nodes.overlap: false
  bandwidth: null           # the bandwidth of every link, in Mbit/s; default: unlimited
  timing: null              # (gradient-ms) makes nodes wait for messages and gradients as real ones do, and reports simulated_seconds
                            #   (docs/how-to/forecast.md). Its only value: cluster
  ends: null                # (latencies) the two columns of that table that have the ends of its links; default: by their names
  columns: null             # (latencies) the only columns of that table whose numbers count; a time under an unknown name is a round trip. Default:
                            #   all with known names
  decimal: null             # (latencies) the decimal mark in that table; default: as its numbers show: point | comma

replay-events:              # replay the events of a file instead of random ones
  file: null                # an events.csv of an earlier run

stop:                       # a run ends when it reaches the first of these limits. Any measure can be one, such as accuracy: 0.9 or gradients: 10000.
                            #   If only error or time is given, the other does not apply. A replay without both ends with its last event
  error: null               # mean squared distance to the optimum, relative to the start
  time: null                # units of time; 1 is one expected gradient per node
  rounds: null              # rounds of a server or of online learners; default for learners: 2000 with synthetic streams, else until the stream ends
  gradients: null           # gradients to reach
  exchanges: null           # exchanges to reach
  updates: null             # updates to reach
  bytes: null               # bytes to reach
  suboptimality: null       # suboptimality to reach
  excess-loss: 1E-09        # relative excess loss to reach
  consensus: null           # consensus distance to reach
  test-loss: null           # test loss to reach
  test-accuracy: null       # test accuracy to reach
  accuracy: null            # accuracy to reach
  accuracy-least: null      # least accuracy on own rows to reach
  accuracy-median: null     # median accuracy on own rows to reach
  attacked-accuracy: null   # attacked accuracy to reach
  bandit-regret: null       # bandit regret to reach
  earlier-accuracy: null    # earlier accuracy to reach
  epsilon: null             # the most epsilon to spend
  gradient-norm: null       # gradient norm to reach
  hessian-trace: null       # trace of H to reach
  learned-l2: null          # learned l2 to reach
  loss: null                # loss to reach
  node-accuracy-mean: null  # mean accuracy of the nodes' models to reach
  node-accuracy-median: null # median accuracy of the nodes' models to reach
  node-accuracy-worst: null # worst accuracy of the nodes' models to reach
  node-loss-mean: null      # mean loss of the nodes' models to reach
  node-loss-median: null    # median loss of the nodes' models to reach
  node-loss-worst: null     # worst loss of the nodes' models to reach
  r2: null                  # R² to reach
  sharpness: null           # sharpness λ₁ to reach
  stability-edge: null      # edge 2/η to reach
  at-once: true             # a simulation ends with the stage that reaches excess-loss, and not at the next measurement

record:                     # the output in addition to the summary
  every: 1                  # time between rows of metrics.csv; stop.error is checked at these times. The default grows where measuring would be
                            #   costly | rounds between rows; default 500 rows per run
  at: null                  # further times, such as [0.5, 10]
  events: false             # write events.csv
  state: false              # write state.csv: all rows of all nodes at the end; default true for a server and for online learners
  formats: null             # metrics.csv in further formats: [parquet, tensorboard] writes metrics.parquet and metrics.tfevents; default [csv]: csv |
                            #   parquet | tensorboard
  pictures: null            # the picture in further formats: [png] writes convergence.png; default [svg]: svg | png
  optimum: always           # measure against the exact optimum: always (the default on a graph, unless that would be costly) | auto (the default with
                            #   a server; where d <= 1000) | never: measure only the loss, as for networks
  measures: null            # further measures, each a column of its own, such as [gradient-norm, r2]; gossip list measures shows all: accuracy |
                            #   accuracy-least | accuracy-median | attacked-accuracy | bandit-regret | earlier-accuracy | epsilon | gradient-norm |
                            #   hessian-trace | learned-l2 | loss | node-accuracy-mean | node-accuracy-median | node-accuracy-worst | node-loss-mean |
                            #   node-loss-median | node-loss-worst | r2 | sharpness | stability-edge
  average-from: null        # averaged_model is the mean of the models after this fraction of the rounds; default 2/3, or 0.02 with random times or
                            #   cohorts | the model is the mean of the points that were played after this fraction of the rounds, which suits
                            #   independent or shuffled rows; default: the last point
  predictions: null         # for rows: write predictions.csv; default true for live streams
  comparators: null         # the comparators of dynamic regret. For rows: the number of parts, each with its best point; default 10 | a file of
                            #   points c1..cd, each for an equal part of the rounds, or round,c1..cd, each from that round on
  one-process: null         # for networks: afterwards, train in one process with all rows and as many gradients, to compare; default true for runs of
                            #   a few seconds, except on clusters and with privacy. Sweeps never do
  curvature:                # for networks: how 'gossip worth' inverts the curvature afterwards; default: the first that a plug-in adds
                            #   (docs/how-to/worth.md)
    name: null              # ek-fac | identity
    damping: null           # ek-fac: what is added to the eigenvalues of a layer, as a fraction of their mean; default 0.1
    absolute: null          # ek-fac: add the damping as it is instead; default false

checkpoint:                 # checkpoints, to resume an interrupted run
  every: null               # units of time between checkpoints; default: one a minute. Ctrl-C and kill always save one
