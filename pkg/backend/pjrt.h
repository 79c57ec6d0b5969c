// What this package uses of PJRT's C interface, version 0, as github.com/openxla/xla declares it in xla/pjrt/c/pjrt_c_api.h. Within
// a major version structs and the table of functions only grow at their ends.
#pragma once

#include <stddef.h>

typedef struct PJRT_Error PJRT_Error;
typedef struct PJRT_Client PJRT_Client;
typedef struct PJRT_Executable PJRT_Executable;
typedef struct PJRT_LoadedExecutable PJRT_LoadedExecutable;

typedef struct {
  size_t struct_size;
  void* extension;
  char* code;
  size_t code_size;
  const char* format;
  size_t format_size;
} PJRT_Program;

typedef struct {
  size_t struct_size;
  void* extension;
  PJRT_Client* client;
  const PJRT_Program* program;
  const char* options;
  size_t options_size;
  PJRT_LoadedExecutable* executable;  // out
} PJRT_Client_Compile_Args;

typedef struct {
  size_t struct_size;
  void* extension;
  const void* options;
  size_t num_options;
  void* key_value_calls[4];
  PJRT_Client* client;  // out
  void* try_get_call[2];
} PJRT_Client_Create_Args;

// One plugin of each kind can be intercepted.
typedef enum { CPU_PLUGIN, CUDA_PLUGIN } plugin_kind;

// intercept puts Go in front of the two functions by which the plugin at path makes clients and compiles. The plugin is loaded,
// and stays so. It returns 0, or 1 where the plugin's interface is not the one above.
int intercept(plugin_kind kind, const char* path);

// execute_without_waiting lets calls of the intercepted plugin for CUDA return once a program is queued on the card. Later programs and
// copies wait for its results there, and report its errors.
void execute_without_waiting(void);

// execute_on_caller lets the intercepted plugin for the CPU run programs on the thread that asks for them, as XLA does for a thread that is inside a callback. offset is
// where the plugin counts such callbacks, an int among the variables that each thread has.
void execute_on_caller(size_t offset);

// compile_program calls the plugin's own function.
PJRT_Error* compile_program(plugin_kind kind, PJRT_Client_Compile_Args* args);

// load_program makes an executable from what serialize_program gave. It returns 0, or 1 where the plugin rejects the bytes.
int load_program(plugin_kind kind, PJRT_Client* client, const char* bytes, size_t size, PJRT_LoadedExecutable** loaded);

// A serialized program, until free_program.
typedef struct {
  const char* bytes;
  size_t size;
  void* owner;
  void (*free)(void* owner);
} serialized_program;

// serialize_program returns 0, or 1 where the plugin cannot.
int serialize_program(plugin_kind kind, PJRT_LoadedExecutable* loaded, serialized_program* out);
void free_program(serialized_program* p);

// register_function makes a function callable by programs for the CPU, as a custom call with that name. It returns 0, or 1 if the plugin has no
// such interface. Its arguments are those of the pinned plugin.
int register_function(const char* name, void* function);
