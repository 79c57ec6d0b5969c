# Orders of a shop, numbers and categories in one model: which of them do not fit. One in twenty was generated in another way; the column
# "odd" marks these, but the model never sees it.
#
#   coordinator train examples/orders.yaml
#   coordinator energies examples/data/orders.csv --run runs/orders --labels odd --top 10
name: orders

data:
  dataset: csv
  path: data/orders.csv
  leave_out: [odd]
  categories: ["*"]  # kind and payment

train:
  steps: 600
