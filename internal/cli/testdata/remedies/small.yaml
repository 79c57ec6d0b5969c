data: {path: rows.csv, standardise: false}
model: {kind: mlp, hidden: [4], base: gaussian}
sampler: {kind: mala, steps: 2}
tempering: {rungs: 3, chains: 4}
train: {steps: 20, batch: 16, frames: 0}
evaluate: {samples: 16, scans: 20, measure: 20, budget: 0}
