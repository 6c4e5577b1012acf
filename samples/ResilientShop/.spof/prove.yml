# The servers are those that samples/prove starts.
servers:
  orders-db: 127.0.0.1:15432
  catalogue-db: 127.0.0.1:15432
  session-cache: 127.0.0.1:16379
  shop-queue: 127.0.0.1:15673

stubs:
  api.stripe.com:
    - request: "* /v1/payment_intents*"
      body: '{ "id": "pi_1", "status": "succeeded" }'

programs:
  inventory:
    INVENTORY_DATABASE: Host=localhost;Database=orders;Username=orders
  catalogue:
    # This user cannot write, so the product list is never cached and every request reaches the database.
    ConnectionStrings:Cache: localhost:6379,abortConnect=false,user=reader,password=not-a-real-password-3
