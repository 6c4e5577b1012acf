{{- range $name, $database := dict "orders" .Values.ordersDb "catalogue" .Values.catalogueDb }}
apiVersion: v1
kind: Secret
metadata:
  name: {{ $name }}-db-credentials
type: kubernetes.io/basic-auth
data:
  username: {{ b64enc $name }}
  password: {{ b64enc $database.password }}
  connection-string: {{ printf "%s;Database=%s;Username=%s;Password=%s" $database.connection $name $name $database.password | b64enc }}
---
{{- end }}
apiVersion: v1
kind: Secret
metadata:
  name: payments
stringData:
  api-key: {{ required "payments.apiKey is needed" .Values.payments.apiKey }}
