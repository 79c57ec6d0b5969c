"""Asks a run the questions of TestEveryQuestion: questions.py RUN ROWS.npz CONTEXTS.npz EXPRESSION...

It prints a JSON object for each expression, with its numbers as text, or with the reason and the text of its refusal.
"""

import json
import sys
import warnings

import kelvin
import numpy as np

warnings.simplefilter("ignore", kelvin.KelvinWarning)  # the models are tiny
folder, rows, contexts, *expressions = sys.argv[1:]
names = {"run": kelvin.open(folder), "x": np.load(rows)["x"], "contexts": np.load(contexts)["x"], "np": np}
for expression in expressions:
    try:
        answer = {"numbers": [repr(v) for v in np.asarray(eval(expression, names), "float64").ravel().tolist()]}
    except kelvin.KelvinError as refusal:
        answer = {"reason": refusal.reason, "text": str(refusal)}
    print(json.dumps(answer), flush=True)
