environment: Development       # Default: that of the launch profile, or else Development.

servers:                       # Replaces the host and port in the programs' settings.
  orders-db: localhost:15432
  search: none                 # Run without it. Its claims are not tested.

stubs:                         # Responses of third parties. Anything else gets 404.
  api.stripe.com:
    - request: POST /v1/payment_intents*
      status: 200
      contentType: application/json
      body: '{ "id": "pi_1" }'

settings:                      # For all programs.
  Seed:Enabled: "true"

programs:                      # For one program. ${NAME} reads an environment variable.
  inventory:
    ConnectionStrings:Stock: Host=localhost;Database=stock;Password=${STOCK_PASSWORD}

exclude: [importer]            # Programs that are not started.

headers:                       # For all requests but probes and those with @setup.
  X-Api-Key: ${SHOP_KEY}

parameters:                    # Values for GET routes, by the name of the parameter.
  tenant: acme

allowWrites: true              # Also call the GET routes that may change data. Default: false.

signIn:
  audience: orders-api                # Default: the settings with Audience in their name.
  roles: [admin]                      # The claims role and roles.
  scopes: [orders.read]               # The claims scope and scp.
  claims: { tenant: acme }            # Further claims. A value can be a JSON object, as a string.
