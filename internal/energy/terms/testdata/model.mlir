module @jit_energy_in_jax attributes {jax.uses_shape_polymorphism = true, mhlo.num_partitions = 1 : i32, mhlo.num_replicas = 1 : i32} {
  func.func public @main(%arg0: tensor<3x2xf32> loc(unknown), %arg1: tensor<2xf32> loc(unknown), %arg2: tensor<?x2xf32> loc(unknown)) -> (tensor<?xf32> {jax.result_info = "result"}) {
    %c = stablehlo.constant dense<1> : tensor<i32> loc(#loc)
    %0 = stablehlo.get_dimension_size %arg2, dim = 0 : (tensor<?x2xf32>) -> tensor<i32> loc(#loc1)
    %1 = stablehlo.compare GE, %0, %c, SIGNED : (tensor<i32>, tensor<i32>) -> tensor<i1> loc(#loc2)
    stablehlo.custom_call @shape_assertion(%1, %0) {api_version = 2 : i32, error_message = "Input shapes do not match the polymorphic shapes specification. Expected value >= 1 for dimension variable 'batch'. Using the following polymorphic shapes specifications: args[1].shape = (batch, 2). Obtained dimension variables: 'batch' = {0} from specification 'batch' for dimension args[1].shape[0] (= {0}), . Please see https://docs.jax.dev/en/latest/export/shape_poly.html#shape-assertion-errors for more details.", has_side_effect = true} : (tensor<i1>, tensor<i32>) -> () loc(#loc3)
    %2 = call @_wrapped_jax_export_main(%0, %arg0, %arg1, %arg2) : (tensor<i32>, tensor<3x2xf32>, tensor<2xf32>, tensor<?x2xf32>) -> tensor<?xf32> loc(#loc)
    return %2 : tensor<?xf32> loc(#loc)
  } loc(#loc)
  func.func private @_wrapped_jax_export_main(%arg0: tensor<i32> {jax.global_constant = "batch"} loc(unknown), %arg1: tensor<3x2xf32> loc("params['v']"), %arg2: tensor<2xf32> loc("params['w']"), %arg3: tensor<?x2xf32> loc("x")) -> (tensor<?xf32> {jax.result_info = "result"}) {
    %0 = stablehlo.dot_general %arg3, %arg2, contracting_dims = [1] x [0] : (tensor<?x2xf32>, tensor<2xf32>) -> tensor<?xf32> loc(#loc19)
    return %0 : tensor<?xf32> loc(#loc18)
  } loc(#loc)
} loc(#loc)
