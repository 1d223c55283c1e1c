"""The bytes of frames, commands, replies and task bodies. Nothing here waits or opens a socket."""
