services:
  billing: { env_file: app.env }
