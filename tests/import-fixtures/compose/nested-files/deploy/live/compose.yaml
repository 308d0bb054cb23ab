services:
  api: { env_file: api.env }
