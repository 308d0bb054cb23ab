services:
  api: { cpus: 2 }
