"""An inverse problem with up to three answers (Bishop 1994), as a conditional energy: python conditional.py"""

import kelvin
import numpy as np

rng = np.random.default_rng(0)
y = rng.uniform(0, 1, (5000, 1))
x = y + 0.3 * np.sin(2 * np.pi * y) + 0.03 * rng.normal(size=y.shape)

run = kelvin.train(y, context=x, out="runs/inverse")
samples = run.sample(1000, context=[[0.2], [0.5]], seed=1)  # [2, 1000, 1]
answer = run.predict([[0.2], [0.5]], quantiles=[0.05, 0.95])
log_p = run.log_prob(y[:100], context=x[:100])
print(run, answer.to_frame(), log_p.log_z[:3], log_p.log_z_error[:3], sep="\n")
