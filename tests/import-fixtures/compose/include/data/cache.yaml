services:
  cache: { image: redis }
