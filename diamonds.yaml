# /work/shared/data/tables/diamonds.csv: a table of 53940 rows with 10 columns to model; categories: cut, color, clarity
# recipe: table, a mixture of Gaussians that boosted trees and an MLP refine, with early stopping on held-out rows (mlp with parallel_tempering_cd, 3000 steps)
#
# Remove the # before a key to change it. `coordinator config explain FILE` shows all keys.
name: diamonds

data:
  dataset: csv
  path: /work/shared/data/tables/diamonds.csv
  categories: [cut, color, clarity] # these columns have values that repeat
  # leave_out: [COLUMN]         # columns that the model must not see
  # test_fraction: 0.2          # share of the rows that are held out for the report

model:
  # hidden: [48]                # widths of the MLP's layers

tempering:
  # split: 1                    # shards of the chains; without it, --replicas chooses them

train:
  # steps: 3000                 # the training ends earlier if held-out rows no longer gain

backend:
  threads: 1
