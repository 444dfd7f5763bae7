databaseChangeLog:
  - changeSet:
      id: customers
      author: test
      changes:
        - sqlFile: {path: spring/flyway/V1__customers.sql, splitStatements: false}
