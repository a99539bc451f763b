/// Reads what a source server contains, through any `SqlSession`. Start with `CatalogReader`.
package futago.operation.importing.catalog;
