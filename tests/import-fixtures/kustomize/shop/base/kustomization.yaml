resources: [api.yaml, db.yaml]
configMapGenerator: [{ name: settings, envs: [settings.properties] }]
secretGenerator: [{ name: keys, files: [signing=key.txt], literals: [OTHER=hunter2] }]
