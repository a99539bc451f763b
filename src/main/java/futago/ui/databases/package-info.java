/// The Databases page: databases and logins, how to connect, and what is running now.
package futago.ui.databases;
